"""Translates what an instructor has handed out with an earlier release."""

import hashlib
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from k8scourse.kube.machinery.fieldpath import get_path


def entry_in_format_1(shared: Mapping[str, Any], owners: Iterable[str], names: Collection[str]) -> str | None:
    """Return the first of the *owners*' entries among the *names* in an assignment file from before 0.3.0, or None.

    Such a file names each entry after a digest of the ID. *shared* is the content of its manifest.
    """
    for owner in owners:
        digest = hashlib.sha256(f"{shared['course_id']}\n{shared['name']}\n{owner}".encode()).hexdigest()
        if f"learners/{digest}.json" in names:
            return f"learners/{digest}.json"
    return None


def upgraded_handout(handout: Mapping[str, Any]) -> dict[str, Any]:
    """Return the present form of a handout. One from 0.3.0 or earlier, which a download may contain, has no type."""
    if "type" in handout:
        return dict(handout)
    if handout.get("timed"):
        return {**handout, "type": "exam"}
    return {**handout, "type": "capstone" if get_path(handout, "cluster.program") else "exercise"}
