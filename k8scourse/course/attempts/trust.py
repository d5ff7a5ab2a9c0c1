"""Remembers which Python checks of assignments the learner has trusted on this computer.

Jupyter's notary signs them with the user's secret, as it signs notebooks. So no assignment file and no restored archive
can bring its own trust, and code that a corrected file has changed is untrusted again.
"""

import json
import sys
from dataclasses import replace
from typing import Any

from k8scourse.content.checks_file import has_only_built_in_checks
from k8scourse.tasks.handout import Handout

_trusted_in_browser: set[str] = set()
"""A static site has no notary, so its trust ends with the kernel."""


def trust(handout: Handout) -> Handout:
    """Record the learner's trust in the checks of an exercise, and return the handout in which they run."""
    if sys.platform == "emscripten":
        _trusted_in_browser.add(_checks(handout))
    elif needs_trust(handout):
        with _notary() as notary:
            notary.sign(_document(handout))
    return with_trust(handout)


def needs_trust(handout: Handout) -> bool:
    """Return whether a handout has Python code that is not a part of this installation."""
    return bool(handout.checks) and not has_only_built_in_checks(handout)


def with_built_in_checks(handout: Handout) -> Handout:
    """Return a handout whose checks run if they are our own, whatever the user has trusted."""
    return replace(handout, is_trusted=True) if handout.checks and not needs_trust(handout) else handout


def with_trust(handout: Handout) -> Handout:
    """Return a handout whose checks run if the learner has trusted them, or if they are our own."""
    if not needs_trust(handout):
        return with_built_in_checks(handout)
    if sys.platform == "emscripten":
        return replace(handout, is_trusted=_checks(handout) in _trusted_in_browser)
    with _notary() as notary:
        return replace(handout, is_trusted=notary.check_signature(_document(handout)))


def _checks(handout: Handout) -> str:
    return json.dumps(
        [handout.id, [[goal.get(key) for key in ("check", "code", "variant")] for goal in handout.checks]]
    )


def _notary() -> Any:
    from nbformat.sign import NotebookNotary

    return NotebookNotary()


def _document(handout: Handout) -> Any:
    """Jupyter signs a notebook whenever it saves one, so this must differ from every notebook."""
    from nbformat import NotebookNode

    return NotebookNode({"assignment checks": _checks(handout), "metadata": {}, "nbformat": 4})
