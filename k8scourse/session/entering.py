"""Keeps the objects of a real cluster out of a log when they are pasted into the editor."""

import re
from typing import NamedTuple

from k8scourse.cluster.credentials.private_files import Exported, exported_in
from k8scourse.host.encoding import decode_text
from k8scourse.host.mask_key import mask_key
from k8scourse.session.action_log import ActionLog
from k8scourse.session.actions import Action
from k8scourse.session.session import Session

_UID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_NOT_SAVED = "# The export of a cluster was not saved here.\n"
_EXPORT_NOTICE = "The export of a real cluster is not saved with your work. In the Sandbox, select Load a cluster."
_OBJECT_NOTICE = "This object is from a real cluster, so its passwords and other confidential values were masked."


class Entered(NamedTuple):
    """The action to perform and save, and what to tell the user if it is not the one that they sent."""

    action: Action
    notice: str = ""


def enter(action: Action, session: Session, log: ActionLog) -> Entered:
    """Refuse a text with the export of another cluster, and mask a single object from one.

    Args:
        action: What the user has done.
        session: The state before it.
        log: Where it will be saved.
    """
    extent = exported_in(action.text) if action.kind in ("write", "edit") else Exported.NOTHING
    if extent < Exported.OBJECT or (extent == Exported.OBJECT and session.keeps_files_private):
        return Entered(action)
    before = _text_before(action, session)
    if _is_familiar(action.text, before, session):
        return Entered(action)
    if extent > Exported.OBJECT:
        kept = before.removesuffix(_NOT_SAVED).removesuffix("\n")
        return Entered(action._replace(text=(kept and f"{kept}\n") + _NOT_SAVED), _EXPORT_NOTICE)
    from k8scourse.cluster.credentials.screening import screen_yaml  # Imported on first use, for a fast start.

    key = mask_key(log.path and log.path.parent)
    text = screen_yaml(action.text, key)
    return Entered(action._replace(text=text), "" if text == action.text else _OBJECT_NOTICE)


def _text_before(action: Action, session: Session) -> str:
    if action.kind == "edit":
        return editor.text if (editor := session.terminal.editor) else ""
    if session.workspace.kind(action.target) != "file":
        return ""
    return decode_text(session.workspace.read_bytes(action.target), errors="replace")


def _is_familiar(text: str, before: str, session: Session) -> bool:
    """Return whether the objects are the session's own. Those of a task that was drafted from an export look real."""
    uids = set(_UID.findall(text))
    if not uids:
        return exported_in(before) >= exported_in(text)
    unknown = uids.difference(_UID.findall(before), _UID.findall(session.scrollback))
    for _, record in session.cluster.view.store.range("/registry/") if unknown else ():
        if isinstance(record.value, dict):
            unknown.discard(record.value.get("metadata", {}).get("uid"))
    # Not every such number is the UID of an object that still exists.
    return len(unknown) <= len(uids) / 2
