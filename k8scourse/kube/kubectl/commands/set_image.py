"""`kubectl set image`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/set/set_image.go.
"""

from k8scourse.kube.kubectl import changes
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.commands.metadata import resources_and_pairs
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.pod_templates import with_containers, with_pod_spec
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object


def run(session: Session) -> None:
    """Update container images. Raises KubectlError, ApiError or AggregateError."""
    session.dry_run()
    # The arguments contain both resources and `container=image` pairs.
    resources, pairs = resources_and_pairs(session.words, "image")
    images = _images(pairs)
    infos = changes.find(session, resources)
    # Upstream reports missing objects before invalid flags.
    _validate(session, resources, images)
    missing: list[Exception] = []

    def change(obj: Object) -> Object:
        return with_change_cause(session, with_pod_spec(obj, lambda spec: _with_images(spec, images, missing)))

    failure = "failed to patch image update to pod template:"
    errors = changes.patch_each(session, infos, change, "image updated", failure)
    raise_all([*missing, *errors])


def _images(pairs: list[str]) -> dict[str, str]:
    invalid = [pair for pair in pairs if "=" not in pair]
    if invalid:
        raise KubectlError(f"invalid image format: {', '.join(invalid)}")
    return dict(pair.split("=", 1) for pair in pairs)


def _validate(session: Session, resources: list[str], images: dict[str, str]) -> None:
    errors: list[Exception] = []
    if session.flag("all") and session.flag("selector"):
        errors.append(KubectlError(changes.ALL_AND_SELECTOR))
    if not resources and not session.inputs:
        errors.append(KubectlError(changes.NO_RESOURCES))
    if not images:
        errors.append(KubectlError("at least one image update is required"))
    # `*` conflicts with any named container.
    elif len(images) > 1 and "*" in images:
        errors.append(
            KubectlError(
                "all containers are already specified by *, but saw more than one container_name=container_image pairs"
            )
        )
    if session.flag("local") and session.dry_run() == "server":
        errors.append(KubectlError(changes.LOCAL_AND_SERVER))
    raise_all(errors)


def _with_images(spec: Object, images: dict[str, str], missing: list[Exception]) -> Object:
    for name, image in images.items():
        spec, count = with_containers(
            # Default arguments capture the current loop values.
            spec,
            lambda other, name=name: name in ("*", other),
            lambda each, image=image: {**each, "image": image},
        )
        # The other containers still get their images; the error comes at the end.
        if not count:
            missing.append(KubectlError(f"error: unable to find container named {go_quote(name)}"))
    return spec
