"""`kubectl edit`. Without a terminal, it reads the edited manifest from standard input.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/util/editor/editoptions.go.
"""

from typing import Any

from k8scourse.kube.kubectl import changes, last_applied, manifests
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.commands.create import NO_EDITOR
from k8scourse.kube.kubectl.errors import KubectlError, SilentExitError, raise_all
from k8scourse.kube.kubectl.printers.objects import result_printer, without_managed_fields
from k8scourse.kube.kubectl.recording import record_shown
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import merge_patch
from k8scourse.kube.machinery.go_format import Struct, go_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.yaml import dump_yaml
from k8scourse.kube.shell.events import EditRequest, Events

_HEADER = """\
# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
"""
_IDENTITY_FIELDS = (("apiVersion",), ("kind",), ("metadata", "name"))
"""The identifying fields, which an edit must not change."""


def run(session: Session) -> Events:
    """Patch the objects with the edits. Raises KubectlError, ApiError, or AggregateError."""
    session.reject_flags("windows-line-endings")
    infos, errors = (
        Builder(
            session,
            words=session.words,
            files=session.inputs,
            recursive=session.flag("recursive"),
            subresource=session.flag("subresource"),
            flatten=True,
            latest=True,
        )
        .do()
        .infos()
    )
    raise_all(errors)
    if not infos:
        raise KubectlError("edit cancelled, no objects found")
    if not session.console.is_terminal:
        if session.stdin is None:
            raise KubectlError(NO_EDITOR)
        if not _save(session, infos, session.stdin):
            raise SilentExitError(1)
        return
    for info in infos:
        record_shown(session, info.obj or {})
    text, errors_shown = _text(infos), ""
    while True:
        request = EditRequest(f"kubectl-edit-{infos[0].name}.yaml", _HEADER + errors_shown + text)
        yield from request.send()
        saved = text if request.saved is None else request.saved.removeprefix(_HEADER).removeprefix(errors_shown)
        if errors_shown and _without_comments(saved) == _without_comments(text):
            raise KubectlError("Edit cancelled, no valid changes were saved.")
        text, start = saved, len(session.terminal.stderr)
        try:
            if _save(session, infos, text):
                return
        except KubectlError as error:
            session.terminal.err(f"error: {error.message}\n")
        errors_shown = "".join(f"# {line}\n" for line in session.terminal.stderr[start:].splitlines())


def _save(session: Session, infos: list[Info], text: str) -> bool:
    """Apply the edited text. Return False if the server rejects it."""
    edited = _without_comments(text)
    if not edited or edited == _without_comments(_text(infos)):
        session.terminal.err(f"Edit cancelled, {'no changes made' if edited else 'saved file was empty'}.\n")
        return True
    updated = list(manifests.read(manifests.Source(manifests.STDIN, text), validate=True))
    accepted = [_apply(session, infos, manifest.value) for manifest in updated]
    return all(accepted)


def _text(infos: list[Info]) -> str:
    """Return the YAML that the editor would show."""
    shown = [dict(without_managed_fields(info.obj or {})) for info in infos]
    if len(shown) == 1:
        return dump_yaml(shown[0])
    return dump_yaml(Struct({"apiVersion": "v1", "items": shown, "kind": "List", "metadata": {}}))


def _without_comments(text: str) -> str:
    return "".join(f"{line}\n" for line in text.splitlines() if not line.lstrip().startswith("#")).strip()


def _apply(session: Session, infos: list[Info], edited: Object) -> bool:
    """Send the changes as a patch. Return False if the server rejects it."""
    info = _original(infos, edited)
    # managedFields is hidden from the editor, so its absence is not a change.
    before, show = dict(without_managed_fields(info.obj or {})), result_printer(session)
    after = last_applied.update_annotation(with_change_cause(session, edited), create=session.flag("save-config"))
    if merge_patch.json_equal(before, after):
        show(edited, "skipped")
        return True
    if any(_at(before, path) != _at(after, path) for path in _IDENTITY_FIELDS):
        # A patch can't rename an object.
        raise KubectlError("At least one of apiVersion, kind and name was changed")
    patch, content_type = changes.patch_between(session, info, before, after)
    if session.flag("output-patch"):
        session.terminal.line(f"Patch: {go_json(patch)}")
    query = {"subresource": session.flag("subresource"), "fieldValidation": session.field_validation()}
    try:
        patched = changes.send(session, info, patch, content_type, **query)
    except ApiError as error:
        _print_error(session, info, error)
        return False
    show(patched, "edited")
    return True


def _original(infos: list[Info], edited: Object) -> Info:
    """Return the original object with the same uid, or the only object if the edit has no uid."""
    uid = (edited.get("metadata") or {}).get("uid")
    for info in infos:
        # Handwritten manifests usually omit the uid.
        if (info.obj or {})["metadata"].get("uid") == uid or (uid is None and len(infos) == 1):
            return info
    raise KubectlError(
        f"no original object found for {edited.get('kind')} {(edited.get('metadata') or {}).get('name')}"
    )


def _at(obj: Object, path: tuple[str, ...]) -> Any:
    value: Any = obj
    for key in path:
        value = (value or {}).get(key)
    return value


def _print_error(session: Session, info: Info, error: ApiError) -> None:
    """Print a rejection and its causes, which real kubectl would show by reopening the editor."""
    subject = f'{info.resource.group_resource} "{info.name}"'
    if error.reason == "Invalid":
        session.terminal.err(f"error: {subject} is invalid\n")
        for cause in error.causes:
            session.terminal.err(f"* {cause.get('field', '')}: {cause.get('message', '')}\n")
    elif error.reason == "NotFound":
        session.terminal.err(f"error: {subject} could not be found on the server\n")
    else:
        session.terminal.err(f"error: {subject} could not be patched: {error.message}\n")
