"""Creates, updates and deletes the objects of a release, and checks that they belong to it.

Source: helm/helm, pkg/kube/client.go and pkg/action/validate.go.
"""

from collections.abc import Iterator
from dataclasses import replace

from k8scourse.kube.apiserver.request import APPLY_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8scourse.kube.helm.errors import HelmError, wrap, wrapped
from k8scourse.kube.helm.releases import Release
from k8scourse.kube.kubectl import manifests
from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import three_way, unstructured
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.merge_patch import PatchError, create_merge_patch
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

MAX_OBJECTS = 300
_STEPS_PER_OBJECT = 5


def build(session: Session, text: str, release: Release | None = None) -> list[Info]:
    """Return the objects in a manifest, with the label and annotations that mark them as owned by *release*."""
    infos: list[Info] = []
    try:
        for manifest in manifests.read(manifests.Source("", text), validate=True):
            resource = manifests.resource_of(session, manifest)
            name = unstructured.string_field(manifest.value, "name")
            if not name or len(infos) == MAX_OBJECTS:
                raise NotSimulatedError(f"a release with an unnamed object, or with more than {MAX_OBJECTS} objects,")
            namespace = unstructured.string_field(manifest.value, "namespace") or session.namespace
            obj = unstructured.with_metadata(manifest.value, namespace=namespace)
            if not resource.namespaced:
                namespace = ""
                del obj["metadata"]["namespace"]
            for field, key, value in _ownership(release) if release else ():
                obj["metadata"][field] = {**(obj["metadata"].get(field) or {}), key: value}
            infos.append(Info(resource, namespace, name, obj))
    except KubectlError as error:
        # The line is one of the whole manifest, which the user has not seen.
        error.place = ""
        raise
    session.console.steps += _STEPS_PER_OBJECT * len(infos)
    return infos


def identity(info: Info) -> tuple[str, str, str]:
    """Return what identifies an object in all API versions."""
    return info.resource.group_resource, info.namespace, info.name


def live(session: Session, info: Info) -> Object | None:
    """Return the object as it is in the cluster, or None."""
    return session.api.find(info.resource, info.namespace, info.name)


def check_ownership(session: Session, infos: list[Info], release: Release) -> None:
    """Raise HelmError if one of the objects exists but belongs to no release, or to another one."""
    for info in infos:
        subject = f"{info.resource.kind} {go_quote(info.name)} in namespace {go_quote(info.namespace)}"
        with wrapped(f"could not get information about the resource {subject}"):
            obj = live(session, info)
        if obj and not session.flag("take-ownership") and (problems := list(_ownership_problems(obj, release))):
            raise HelmError(
                f"{subject} exists and cannot be imported into the current release: invalid ownership metadata; "
                + "; ".join(problems)
            )


def _ownership(release: Release) -> list[tuple[str, str, str]]:
    return [
        ("labels", "app.kubernetes.io/managed-by", "Helm"),
        ("annotations", "meta.helm.sh/release-name", release.name),
        ("annotations", "meta.helm.sh/release-namespace", release.namespace),
    ]


def _ownership_problems(obj: Object, release: Release) -> Iterator[str]:
    for field, key, value in _ownership(release):
        prefix = f"{field.removesuffix('s')} validation error"
        if (actual := unstructured.string_map(obj, field).get(key)) is None:
            yield f'{prefix}: missing key "{key}": must be set to "{value}"'
        elif actual != value:
            yield f'{prefix}: key "{key}" must equal "{value}": current value is {go_quote(actual)}'


def synchronize(session: Session, old: list[Info], new: list[Info], *, server_side: bool) -> None:
    """Apply the *new* objects, and then delete the *old* ones that are no longer needed. Raises HelmError."""
    previous = {identity(info): info for info in old}
    errors: list[HelmError] = []
    for info in new:
        before = previous.pop(identity(info), info)
        try:
            if server_side:
                _apply(session, info)
            else:
                _patch(session, info, before)
        except HelmError as error:
            errors.append(error)
    if errors:
        missing = next(filter(None, (error.missing for error in errors)), "")
        raise HelmError((" && " if old else "\n").join(error.message for error in errors), missing=missing)
    for info in previous.values():
        if (obj := live(session, info)) and not is_kept(replace(info, obj=obj)):
            delete(session, info)


def _apply(session: Session, info: Info) -> None:
    resource = info.resource
    subject = f"object {info.namespace}/{info.name} {resource.group}/{resource.version}, Kind={resource.kind}"
    force = "true" if session.flag("force-conflicts") else "false"
    query = {"fieldManager": "helm", "fieldValidation": "Strict", "force": force}
    try:
        session.api.patch(resource, info.namespace, info.name, info.obj, APPLY_PATCH, **query)
    except ApiError as error:
        failure = "conflict occurred while applying" if error.reason == "Conflict" else "server-side apply failed for"
        raise wrap(f"{failure} {subject}", error) from error


def _patch(session: Session, info: Info, before: Info) -> None:
    """Update an object as Helm 3 does: with a three-way patch from the old manifest, the new one and the cluster."""
    old, new, resource = before.obj or {}, info.obj or {}, info.resource
    with wrapped("failed to create resource"):
        if (current := live(session, info)) is None:
            session.api.create(resource, info.namespace, new)
            return
    schema = session.schemas.find_kind(resource.group_version, resource.kind)
    with wrapped(f"cannot patch {go_quote(info.name)} with kind {resource.kind}"):
        try:
            patch = three_way.three_way_strategic(old, new, current, schema) if schema else create_merge_patch(old, new)
        except PatchError as error:
            raise HelmError(str(error)) from error
        if patch:
            content_type = STRATEGIC_MERGE_PATCH if schema else MERGE_PATCH
            session.api.patch(resource, info.namespace, info.name, patch, content_type)


def is_kept(info: Info) -> bool:
    """Return whether an object's resource policy protects it from deletion."""
    return unstructured.string_map(info.obj or {}, "annotations").get("helm.sh/resource-policy") == "keep"


def delete(session: Session, info: Info) -> None:
    """Delete an object unless it is already gone. Raises ApiError."""
    if live(session, info):
        session.api.delete(info.resource, info.namespace, info.name, {"propagationPolicy": "Background"})
