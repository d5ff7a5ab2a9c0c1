"""Comparison with BuildKit's recorded results for random valid and invalid Dockerfiles.

The answers in buildkit_answers.json come from its own front end, checks and copy code (August 2026), where a RUN did
nothing.
"""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from k8scourse.kube.images.builder import builder
from k8scourse.kube.images.builder.builder import Build, Builder, BuildRequest
from k8scourse.kube.images.builder.context import BuildContext
from k8scourse.kube.images.builder.registry import ConfiguredRegistry
from k8scourse.kube.images.builder.run_step import SIMULATED, RunOutcome
from k8scourse.kube.shell.tree import Directory, File, Link, Node, walk

ANSWERS = json.loads(Path(__file__).with_name("buildkit_answers.json").read_text(encoding="utf-8"))
FILES = {
    "a": "1",
    "b.txt": "2",
    "d/x": "3",
    "d/e/y.go": "4",
    "d/.hid": "5",
    "l": {"symlink": "d"},
    "m": {"symlink": "a"},
    "d/k": {"symlink": "../a"},
    "t.tar": {"tar": {"in/x": "9", "y": "8"}},
    "w x": "blank",
}
PASSWD = "root:x:0:0::/:/bin/sh\nann:x:7:8::/:/bin/sh\ndaemon:x:1:1::/:/bin/sh\n"
BASE = {
    "/bin/sh": "sh",
    "/etc/passwd": PASSWD,
    "/etc/group": "root:x:0:\nstaff:x:50:\ndaemon:x:1:\n",
    "/etc/sub/x": "1",
}
IMAGES = {
    "busybox": {"cmd": ["sh"], "files": BASE},
    "alpine": {"cmd": ["sh"], "files": BASE},
    "onb": {
        "entrypoint": ["e"],
        "cmd": ["c"],
        "user": "ann",
        "workdir": "/wd",
        "env": {"V": "5"},
        "onbuild": ["COPY a /from-onb", "ENV OB=$V"],
        "files": {"/bin/sh": "sh", "/etc/passwd": "ann:x:7:8::/:/bin/sh\n"},
    },
    "*": {"pull": "fails"},
}


@pytest.fixture(autouse=True)
def commands_do_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(builder, "run", lambda *_: RunOutcome(SIMULATED))


def described(node: Node) -> str:
    if isinstance(node, Directory):
        return f"dir {node.owner} {node.mode:04o}"
    if isinstance(node, Link):
        return f"link {node.owner} {node.target}"
    return f"file {node.owner} {node.mode:04o} {node.content if isinstance(node, File) else ''}"


def configured(found: Build) -> dict[str, Any]:
    """The configuration without what is empty."""
    config, health = found.config, found.config.healthcheck
    times = [health.interval, health.timeout, health.start_period, health.start_interval] if health else []
    times += [health.retries] if health else []
    values = {
        "env": dict(config.env),
        "entrypoint": [*(config.entrypoint or ())],
        "cmd": [*(config.cmd or ())],
        "user": config.user,
        "workdir": config.workdir,
        "exposed": sorted(config.exposed),
        "volumes": sorted(config.volumes),
        "labels": dict(config.labels),
        "stop": config.stop_signal,
        "shell": [*config.shell],
        "onbuild": [*config.onbuild],
        "health": [*health.test] if health else [],
        "times": times if any(times) else [],
    }
    return {name: value for name, value in values.items() if value}


@pytest.mark.parametrize("answer", ANSWERS, ids=range(len(ANSWERS)))
def test_the_answer_is_buildkits(answer: dict[str, Any]):
    files = FILES | ({".dockerignore": answer["ignore"]} if "ignore" in answer else {})
    request = BuildRequest(
        answer["dockerfile"],
        BuildContext(files),
        ConfiguredRegistry(IMAGES),
        answer.get("target", ""),
        answer.get("args", {}),
    )
    found = Builder(effects=()).build(request)
    assert [[one.line, one.rule, one.message] for one in found.findings] == answer["checks"]
    if "error" in answer:
        assert found.error is not None
        text = re.sub(r"failed to resolve source metadata for \S+: |.*ref \w+: ", "", str(found.error))
        assert text == answer["error"]
        assert answer["line"] in (0, found.error.line)  # of some errors BuildKit does not tell the line
        return
    assert found.error is None, found.error
    assert configured(found) == answer["config"]
    lying = {path: described(node) for path, node in walk(found.root)}
    for path in ("/bin", "/bin/sh", "/etc", "/etc/group", "/etc/passwd", "/etc/sub", "/etc/sub/x"):
        lying.pop(path, None)
    assert {path: text for path, text in lying.items() if not path.endswith("t.tar")} == answer["files"]
