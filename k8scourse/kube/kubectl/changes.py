"""Helpers for commands that modify objects and send the differences as patches.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/set/helper.go CalculatePatches.
"""

from collections.abc import Callable

from k8scourse.kube.apiserver.request import MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import merge_patch, strategic_diff
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

Mutate = Callable[[Object], Object | None]
"""Returns the modified object, or None to skip it. Raises KubectlError."""

LOCAL_AND_SERVER = "cannot specify --local and --dry-run=server - did you mean --dry-run=client?"
ALL_AND_SELECTOR = "cannot set --all and --selector at the same time"
NO_RESOURCES = "one or more resources must be specified as <resource> <name> or <resource>/<name>"
_LOCAL_NEEDS_FILES = (
    "error: you must specify resources by --filename when --local is set.\n"
    "Example resource specifications include:\n"
    "   '-f rsrc.yaml'\n"
    "   '--filename=rsrc.json'"
)


def find(session: Session, words: list[str]) -> list[Info]:
    """Return the objects selected by arguments, files and selectors. With --local, use only the files."""
    local = session.flag("local")
    # Without a server, objects can come only from files.
    if local and words:
        raise KubectlError(_LOCAL_NEEDS_FILES)
    infos, errors = (
        Builder(
            session,
            words=words,
            files=session.inputs,
            recursive=session.flag("recursive"),
            label_selector=session.flag("selector"),
            allow_empty_selector=bool(session.flag("all")),
            flatten=True,
            # Start from the live object so that the patch contains only this command's change.
            latest=not local,
        )
        .do()
        .infos()
    )
    raise_all(errors)
    return infos


def patch_between(session: Session, info: Info, before: Object, after: Object) -> tuple[Object, str]:
    """Return the patch from *before* to *after*, and its content type."""
    schema = session.schemas.find_kind(info.resource.group_version, info.resource.kind)
    # Custom resources do not support strategic merge, so use a merge patch, which replaces whole lists.
    if schema is None:
        return merge_patch.create_merge_patch(before, after), MERGE_PATCH
    return strategic_diff.create_strategic_patch(before, after, schema), STRATEGIC_MERGE_PATCH


def send(session: Session, info: Info, patch: Object, content_type: str, **query: str) -> Object:
    """Patch the object as the command's field manager and return the response."""
    return session.api.patch(
        info.resource,
        info.namespace,
        info.name,
        patch,
        content_type,
        # Some commands that patch, `edit` for one, have no --dry-run.
        dryRun=session.server_dry_run() if "dry-run" in session.arguments.values else "",
        fieldManager=session.flag("field-manager") or "",
        **query,
    )


def patch_each(
    session: Session, infos: list[Info], mutate: Mutate, word: str, failure: str, *, patch_same: bool = False
) -> list[Exception]:
    """Patch each object, print `KIND/NAME WORD` and return the errors in kubectl's order.

    *failure* is the prefix for API errors. Unchanged objects are skipped unless *patch_same* is true.
    """
    # Compute all changes before sending any request (CalculatePatches).
    changed = [(info, *_try_mutate(info, mutate)) for info in infos]
    errors: list[Exception] = []
    show = result_printer(session)
    for info, after, error in changed:
        if error is not None:
            errors.append(error)
        if after is None:
            continue
        patch, content_type = patch_between(session, info, info.obj or {}, after)
        if not patch and not patch_same:
            continue
        # No request is sent, so print the locally modified object.
        if session.flag("local") or session.dry_run() == "client":
            show(after, word)
            continue
        try:
            show(send(session, info, patch, content_type), word)
        except ApiError as rejection:
            errors.append(KubectlError(f"{failure} {rejection.message}"))
    return errors


def _try_mutate(info: Info, mutate: Mutate) -> tuple[Object | None, Exception | None]:
    try:
        return mutate(info.obj or {}), None
    except KubectlError as error:
        return None, KubectlError(f"error: {info.label} {error.message}\n")
