"""`kubectl describe`, including the `TYPE PREFIX` form that matches names by prefix.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/describe/describe.go.
"""

from k8scourse.kube.kubectl.describe import Subject, describe
from k8scourse.kube.kubectl.errors import AggregateError, KubectlError, raise_all
from k8scourse.kube.kubectl.recording import record_shown
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.kubectl.unknown_reads import with_unknown_reads
from k8scourse.kube.machinery.status import ApiError

_NO_TYPE = (
    'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported '
    "resources."
)


def run(session: Session) -> None:
    """Describe the specified objects. Raises KubectlError, ApiError, or AggregateError."""
    words = session.words
    if not words and not session.inputs:
        raise KubectlError(_NO_TYPE)
    infos, errors = _builder(session, words).do().infos()
    events = session.flag("show-events")
    # Omit events for multiple objects, because each would require another request.
    if (errors or len(infos) > 1) and not session.changed("show-events"):
        events = False
    # The second argument may be a name prefix.
    if errors and len(words) == 2 and _not_found(errors[0]):
        return _describe_by_prefix(session, words, errors[0])
    errors = with_unknown_reads(session, errors, has_objects=bool(infos))
    first = True
    for info in infos:
        try:
            # Collect errors and continue with the other objects.
            text = _describe_object(session, info, events)
        except (ApiError, KubectlError) as error:
            errors.append(error)
            continue
        session.terminal.out(text if first else f"\n\n{text}")
        first = False
    if not infos and not errors:
        where = "" if session.flag("all-namespaces") else f" in {session.namespace} namespace."
        session.terminal.err(f"No resources found{where}\n")
    return raise_all(
        [each for error in errors for each in (error.errors if isinstance(error, AggregateError) else [error])]
    )


def _builder(session: Session, words: list[str]) -> Builder:
    return Builder(
        session,
        words=words,
        files=session.inputs,
        recursive=session.flag("recursive"),
        label_selector=session.flag("selector"),
        all_namespaces=session.flag("all-namespaces"),
        allow_empty_selector=True,
        flatten=True,
    )


def _not_found(error: Exception) -> bool:
    return isinstance(error, ApiError) and error.reason == "NotFound"


def _describe_object(session: Session, info: Info, events: bool) -> str:
    obj = info.obj or {}
    if info.manifest is not None:
        # The file only identifies the object. Describe the live version.
        obj = session.api.get(info.resource, info.namespace, info.name)
    record_shown(session, obj)
    return describe(Subject(session, info.resource, obj, events))


def _describe_by_prefix(session: Session, words: list[str], not_found: Exception) -> None:
    builder = _builder(session, words[:1])
    builder.single_type = True
    infos, errors = builder.do().infos()
    raise_all(errors)
    found = [info for info in infos if info.name.startswith(words[1])]
    errors = with_unknown_reads(session, [] if found else [not_found], has_objects=bool(found))
    # The flag's default does not apply, because kubectl disabled events after the exact lookup failed.
    events = session.flag("show-events") if session.changed("show-events") else False
    for info in found:
        session.terminal.out(_describe_object(session, info, events) + "\n")
    raise_all(errors)
