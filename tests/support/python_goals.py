"""An exercise whose goals are Python functions."""

from pathlib import Path
from textwrap import dedent
from typing import Any

import yaml

from k8scourse.content.loader import load_task
from k8scourse.tasks.model import Task

TASK = "apps/scale"
SOLUTION = "kubectl scale deployment web --replicas=3"


def python_task(root: Path, checks: str, *goals: dict[str, Any], **more: Any) -> Task:
    """Write an exercise below *root*, and load it. By default, its only goal has the function `check`."""
    content = {
        "title": "Scale",
        "type": "exercise",
        "task": "Scale `web`.",
        "setup": [{"kubectl": "create deployment web --image=nginx"}],
        "rules": {"allow": [{"kind": "Deployment"}]},
        "goals": [{"goal": "It is scaled.", **goal} for goal in goals or [{"check": "check"}]],
        "solution": SOLUTION,
    }
    folder = root / "exercises" / TASK
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "exercise.yaml").write_text(yaml.safe_dump(content | more), "utf-8")
    (folder / "checks.py").write_text(dedent(checks).lstrip("\n"), "utf-8")
    return load_task(folder, strict=True)
