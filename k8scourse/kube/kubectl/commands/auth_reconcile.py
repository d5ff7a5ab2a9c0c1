"""`kubectl auth reconcile`: merges the rules and subjects in manifests into existing roles and bindings.

Real kubectl crashes if the server rejects a binding; this implementation prints the error.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/auth/reconcile.go.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

from k8scourse.kube.kinds.decoding.unmarshal import unmarshal
from k8scourse.kube.kinds.decoding.unmarshal_errors import DecodeErrorCollector
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl import manifests
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.manifests import ManifestObject
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.reconciliation import CREATE, NONE, RECREATE, ReconcileResult, reconcile
from k8scourse.kube.kubectl.resource_builder import Builder, deferred_error, namespace_mismatch_message
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

_DecodedManifest = tuple[Object, ManifestObject] | None

_GROUP = "rbac.authorization.k8s.io"
_KINDS = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding")
_SCHEME = "pkg/scheme/scheme.go:28"
"""Upstream messages identify a scheme by the source line that created it."""
_RULE = (("Verbs", "verbs"), ("APIGroups", "apiGroups"), ("Resources", "resources"), ("ResourceNames", "resourceNames"),
         ("NonResourceURLs", "nonResourceURLs"))  # fmt: skip
_SUBJECT = (("Kind", "kind"), ("APIGroup", "apiGroup"), ("Name", "name"), ("Namespace", "namespace"))


def run(session: Session) -> None:
    """Reconcile the roles and bindings in the files, skipping other objects. Raises KubectlError or ApiError."""
    if not session.inputs:
        raise KubectlError("must specify one of -f and -k")
    if session.words:
        raise KubectlError("no arguments are allowed")
    _check_dry_run(session)
    show = result_printer(session, generated=True)
    errors: list[Exception] = []
    for step in _objects(session):
        try:
            # Other kinds yield None.
            found = step()
            if found is not None:
                requested, manifest = found
                done = _reconcile(session, requested)
                # Do not record a source for an object that opted out and was not modified.
                if done.operation != NONE and not done.protected:
                    session.record_write(done.obj, manifest.document, manifest.within)
                show(done.obj, "reconciled")
                _explain(session, done)
        except (ApiError, KubectlError) as error:
            errors.append(error)
    raise_all(errors)


def _check_dry_run(session: Session) -> None:
    try:
        dry_run = session.dry_run()
    except KubectlError as error:
        raise KubectlError(f"error accessing --dry-run flag for command reconcile: {error.message}") from error
    if dry_run == "server":
        raise KubectlError("--dry-run=server for command reconcile is not supported yet")


def _objects(session: Session) -> Iterator[Callable[[], _DecodedManifest]]:
    """Yield a callable per object that decodes it, raises its error, or returns None for non-RBAC kinds."""
    files = Builder(session, files=session.inputs, recursive=session.flag("recursive"))
    for source in files.do().sources:
        for found in manifests.read_with_errors(source, validate=False):
            # Report file errors in order, and continue with the remaining objects.
            if isinstance(found, KubectlError):
                yield deferred_error(found)
            else:
                yield lambda manifest=found: _decode(session, manifest)


def _decode(session: Session, manifest: ManifestObject) -> _DecodedManifest:
    """Decode a manifest with its Go type, or return None if it is not a role or binding."""
    value, source = manifest.value, go_quote(manifest.source)
    version, kind = str(value.get("apiVersion") or ""), value["kind"]
    group, _, short = version.rpartition("/")
    if group == _GROUP and short in ("v1alpha1", "v1beta1") and kind in _KINDS:
        raise KubectlError(f"only {_GROUP}/v1 is supported: not *{short}.{kind}")
    schema = session.schemas.find_kind(version, kind)
    if schema is None:
        text = f"no kind {go_quote(kind)} is registered for version {go_quote(version)} in scheme {go_quote(_SCHEME)}"
        raise KubectlError(f"unable to decode {source}: {text}", place=manifest.location(("kind",)))
    errors = DecodeErrorCollector()
    obj = unmarshal(value, schema.name, None, errors)
    if errors.first is not None:
        raise KubectlError(f"unable to decode {source}: {errors.first}")
    if group != _GROUP or kind not in _KINDS:
        return None
    namespace = obj["metadata"].get("namespace", "")
    if namespace and session.namespace_given and namespace != session.namespace:
        raise KubectlError(namespace_mismatch_message(namespace, session.namespace))
    return {"apiVersion": version, "kind": kind, **obj}, manifest


def _reconcile(session: Session, requested: Object) -> ReconcileResult:
    """Compute the required change and apply it, unless this is a dry run or the object has opted out."""
    resource = session.resource_of(requested["apiVersion"], requested["kind"])
    namespace, name = requested["metadata"].get("namespace", ""), requested["metadata"].get("name", "")
    flag = "remove-extra-subjects" if requested["kind"].endswith("Binding") else "remove-extra-permissions"
    existing = session.api.find(resource, namespace, name)
    found = reconcile(existing, requested, remove_extra=session.flag(flag))
    if found.protected or session.dry_run() != "none" or found.operation == NONE:
        return found
    # roleRef is immutable. The UID precondition protects a binding that was recreated concurrently.
    if found.operation == RECREATE and existing is not None:
        session.api.delete(resource, namespace, name, {"preconditions": {"uid": existing["metadata"]["uid"]}})
    if found.operation in (CREATE, RECREATE):
        stored = _create(session, resource, namespace, found.obj)
    else:
        stored = session.api.replace(resource, namespace, name, found.obj)
    return ReconcileResult(
        stored,
        found.operation,
        missing_rules=found.missing_rules,
        extra_rules=found.extra_rules,
        missing_subjects=found.missing_subjects,
        extra_subjects=found.extra_subjects,
    )


def _create(session: Session, resource: ResourceInfo, namespace: str, obj: Object) -> Object:
    """Create the object, and first its namespace if that is missing."""
    if resource.namespaced:
        if not namespace:
            raise KubectlError("resource name may not be empty")
        _ensure_namespace(session, namespace)
    return session.api.create(resource, namespace, obj)


def _ensure_namespace(session: Session, name: str) -> None:
    resource = session.resource_of("v1", "Namespace")
    try:
        if session.api.find(resource, "", name) is not None:
            return
    except ApiError as error:
        # A user without get permission may still have create permission.
        if error.reason != "Forbidden":
            raise
    try:
        session.api.create(resource, "", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    except ApiError as error:
        # If the namespace is still missing, creating the role will fail.
        if error.reason not in ("AlreadyExists", "Forbidden"):
            raise


def _explain(session: Session, done: ReconcileResult) -> None:
    """Print the required changes to standard error."""
    if done.operation == NONE:
        return
    # The annotation has the domain kubernetes.io, unlike the API group.
    caveat = f", but object opted out ({_GROUP.replace('k8s.io', 'kubernetes.io')}/autoupdate: false)"
    session.terminal.err(f"\treconciliation required {done.operation}{caveat if done.protected else ''}\n")
    _print_structs(session, "missing subjects added", done.missing_subjects, _SUBJECT)
    if session.flag("remove-extra-subjects"):
        _print_structs(session, "extra subjects removed", done.extra_subjects, _SUBJECT)
    _print_structs(session, "missing rules added", done.missing_rules, _RULE)
    if session.flag("remove-extra-permissions"):
        _print_structs(session, "extra rules removed", done.extra_rules, _RULE)


def _print_structs(session: Session, title: str, parts: Sequence[Object], fields: Iterable[tuple[str, str]]) -> None:
    """Print *parts* under *title* in Go's %+v struct format."""
    if not parts:
        return
    session.terminal.err(f"\t{title}:\n")
    for part in parts:
        shown = " ".join(f"{name}:{_format_field(part.get(field), field)}" for name, field in fields)
        session.terminal.err(f"\t\t{{{shown}}}\n")


def _format_field(value: Any, field: str) -> str:
    # Go prints a nil slice as []. Plural field names identify slices.
    if isinstance(value, list) or (value is None and field.endswith("s")):
        return f"[{' '.join(value or ())}]"
    return value or ""
