"""`kubectl create KIND`: generates objects from flags.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/create.
"""

from collections.abc import Callable

from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.generators import access, basic, batch, config_data, services
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

_GENERATORS: dict[str, Callable[[Session, str], Object]] = {
    "clusterrole": access.cluster_role,
    "clusterrolebinding": access.cluster_role_binding,
    "configmap": config_data.config_map,
    "cronjob": batch.cron_job,
    "deployment": basic.deployment,
    "ingress": services.ingress,
    "job": batch.job,
    "namespace": basic.namespace,
    "poddisruptionbudget": basic.disruption_budget,
    "priorityclass": basic.priority_class,
    "quota": basic.quota,
    "role": access.role,
    "rolebinding": access.role_binding,
    "secret docker-registry": config_data.docker_registry_secret,
    "secret generic": config_data.generic_secret,
    "secret tls": config_data.tls_secret,
    "service clusterip": services.service,
    "service externalname": services.service,
    "service loadbalancer": services.service,
    "service nodeport": services.service,
    "serviceaccount": basic.service_account,
}
_REQUIRED = {
    "clusterrolebinding": ("clusterrole",),
    "cronjob": ("image", "schedule"),
    "deployment": ("image",),
    "priorityclass": ("value",),
    "service externalname": ("external-name",),
}
"""Required flags, which Cobra checks before running the command."""
_UNWRAPPED = ("clusterrole", "namespace", "role")
"""The kinds whose API errors are printed without the `failed to create X: ...` prefix."""
_WRAPPED = {"poddisruptionbudget": "poddisruptionbudgets"}
"""The kinds for which real kubectl's message uses the plural resource name."""


def run(session: Session) -> None:
    """Make one object from the flags and create it. Raises KubectlError or ApiError."""
    kind = session.command.removeprefix("kubectl create ")
    missing = [flag for flag in _REQUIRED.get(kind, ()) if not session.changed(flag)]
    if missing:
        listed = ", ".join(f'"{flag}"' for flag in missing)
        raise KubectlError(f"required flag(s) {listed} not set")
    # The name is checked before the other flags, as upstream.
    name = _name(session)
    dry_run, validation = session.dry_run(), session.field_validation()
    obj = _GENERATORS[kind](session, name)
    resource = session.resource_of(obj["apiVersion"], obj["kind"])
    # Only an explicit `-n` sets metadata.namespace. The context's namespace appears only in the URL.
    if resource.namespaced and session.namespace_given:
        obj = {**obj, "metadata": {**obj["metadata"], "namespace": session.namespace}}
    # Include the empty fields of the Go type, as real kubectl does.
    obj = last_applied.update_typed_annotation(obj, session.schemas, create=session.flag("save-config"))
    if dry_run != "client":
        obj = _create(session, kind, obj, validation)
    result_printer(session, generated=True)(obj, "created")


def _create(session: Session, kind: str, obj: Object, validation: str) -> Object:
    resource = session.resource_of(obj["apiVersion"], obj["kind"])
    try:
        return session.api.create(
            resource,
            session.namespace,
            obj,
            dryRun=session.server_dry_run(),
            fieldManager=session.flag("field-manager"),
            fieldValidation=validation,
        )
    except ApiError as error:
        if kind in _UNWRAPPED:
            raise
        raise KubectlError(f"failed to create {_error_subject(session, kind)} {error.message}") from error


def _error_subject(session: Session, kind: str) -> str:
    if kind.startswith("secret "):
        return "secret"
    if kind.startswith("service "):
        return f"{services.service_type(session.command)} service:"
    return f"{_WRAPPED.get(kind, kind)}:"


def _name(session: Session) -> str:
    # Arguments after `--` are the container command for `create deployment` and `create job`.
    before_dash = session.arguments.words_before_dash
    count = len(session.words) if before_dash < 0 else before_dash
    if count != 1:
        raise session.usage(f"exactly one NAME is required, got {count}")
    if not session.words[0]:
        raise KubectlError("name must be specified")
    return session.words[0]
