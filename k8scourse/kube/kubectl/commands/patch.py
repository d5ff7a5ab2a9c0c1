"""`kubectl patch`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/patch/patch.go.
"""

from typing import Any

from k8scourse.kube.apiserver.request import JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8scourse.kube.kubectl.change_cause import record
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import json_patch, merge_patch, strategic
from k8scourse.kube.machinery import yaml as manifest_yaml
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.json_body import parse_json
from k8scourse.kube.machinery.status import ApiError

_TYPES = {"json": JSON_PATCH, "merge": MERGE_PATCH, "strategic": STRATEGIC_MERGE_PATCH}


def run(session: Session) -> None:
    """Patch the specified objects. Raises KubectlError, ApiError, or AggregateError."""
    session.reject_flags("local")
    # Called only to validate the flag.
    session.dry_run()
    content_type = _validate(session)
    patch = _read_patch(session)
    patched: list[str] = []

    def change(info: Info) -> None:
        patched.append(info.name)
        before = info.obj or {}
        try:
            after = _apply_patch(session, info, patch, content_type)
        except ApiError as error:
            # Custom resources have no strategic merge patch, and that is the default type.
            if error.reason != "UnsupportedMediaType":
                raise
            kind = f"{info.resource.group_version}, Kind={info.resource.kind}"
            raise KubectlError(f"{content_type} is not supported by {kind}: {error.message}") from error
        # Compare the objects, because the server also returns 200 for a no-op patch.
        same = merge_patch.json_equal(before, after)
        result_printer(session, marks_dry_run=False)(after, "patched (no change)" if same else "patched")

    Builder(
        session,
        words=session.words,
        files=session.inputs,
        recursive=session.flag("recursive"),
        subresource=session.flag("subresource"),
        flatten=True,
    ).do().visit(change)
    if not patched:
        raise KubectlError("no objects passed to patch")


def _validate(session: Session) -> str:
    if session.flag("patch") and session.flag("patch-file"):
        raise KubectlError("cannot specify --patch and --patch-file together")
    if not session.flag("patch") and not session.flag("patch-file"):
        raise KubectlError("must specify --patch or --patch-file containing the contents of the patch")
    kind = session.flag("type").lower() or "strategic"
    if kind not in _TYPES:
        raise KubectlError(f"--type must be one of [{' '.join(sorted(_TYPES))}], not {go_quote(session.flag('type'))}")
    return _TYPES[kind]


def _read_patch(session: Session) -> Any:
    text = session.flag("patch") or session.files.read(session.flag("patch-file"))
    # A client dry run must parse the patch locally.
    if text.lstrip().startswith("{") and session.dry_run() != "client":
        return _parse_or_pass_through(text)
    try:
        documents = manifest_yaml.read_documents(text, "patch")
    except manifest_yaml.ManifestError as error:
        # Drop the usual prefix, because this message has its own.
        reason = error.kubectl_text.removeprefix("error converting YAML to JSON: ")
        raise KubectlError(f"unable to parse {go_quote(session.flag('patch'))}: {reason}") from error
    return documents[0].value if documents else None


def _parse_or_pass_through(text: str) -> Any:
    """Parse a JSON patch, or return it unchanged for the server to reject if it is invalid (util/yaml ToJSON)."""
    try:
        return parse_json(text)
    except ValueError:
        return text


def _apply_patch(session: Session, info: Info, patch: Any, content_type: str) -> dict[str, Any]:
    if session.dry_run() == "client":
        return _apply_locally(session, info, patch, content_type)
    after = session.api.patch(
        info.resource,
        info.namespace,
        info.name,
        patch,
        content_type,
        subresource=session.flag("subresource"),
        dryRun=session.server_dry_run(),
        fieldManager=session.flag("field-manager"),
    )
    return record(session, info) or after


def _apply_locally(session: Session, info: Info, patch: Any, content_type: str) -> dict[str, Any]:
    obj = info.obj or {}
    if content_type == JSON_PATCH:
        return json_patch.apply_json_patch(obj, patch)
    if content_type == MERGE_PATCH:
        return merge_patch.apply_merge_patch(obj, patch)
    # Lists are merged by the keys in the schema.
    schema = session.schemas.find_kind(info.resource.group_version, info.resource.kind)
    if schema is None:
        version = f"{info.resource.group}/{info.resource.version}, Kind={info.resource.kind}"
        raise KubectlError(f"strategic merge patch is not supported for {version} locally, try --type merge")
    return strategic.strategic_merge_patch(obj, patch, schema)
