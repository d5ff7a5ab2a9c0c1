"""Why the copy of a real cluster cannot answer a question. A result that is unknown carries this as its `unknown`."""

from dataclasses import dataclass
from typing import Any, Literal

from k8scourse.errors import K8sCourseError

UNKNOWN = "unknown"
"""The outcome of such a request, and the text of such a cell in a matrix."""
UNKNOWN_REASON = "UnknownInCopy"
"""The reason of the Status with which the API server of a copy declines to answer."""
UNKNOWN_EXIT_CODE = 2

Cause = Literal[
    "kinds not exported",
    "namespaces not exported",
    "invalid objects",
    "stand-ins",
    "no definition",
    "changed container",
    "init container",
    "ingress controller",
    "storage driver",
    "hidden address",
]

_NAMES = {
    "clusterrolebindings": "ClusterRoleBindings",
    "clusterroles": "ClusterRoles",
    "configmaps": "ConfigMaps",
    "daemonsets": "DaemonSets",
    "endpointslices": "EndpointSlices",
    "ingresses": "Ingresses",
    "limitranges": "LimitRanges",
    "networkpolicies": "NetworkPolicies",
    "persistentvolumeclaims": "PersistentVolumeClaims",
    "persistentvolumes": "PersistentVolumes",
    "poddisruptionbudgets": "PodDisruptionBudgets",
    "pods": "Pods",
    "resourcequotas": "ResourceQuotas",
    "rolebindings": "RoleBindings",
    "roles": "Roles",
    "secrets": "Secrets",
    "serviceaccounts": "ServiceAccounts",
    "services": "Services",
}


@dataclass(frozen=True, slots=True)
class Unknown:
    """Why the copy of a real cluster cannot know a result. `str()` says what is missing, and how to get it.

    Attributes:
        cause: "kinds not exported", "namespaces not exported", "invalid objects", "stand-ins",
            "no definition" (of a custom resource), "changed container" (that failed in the export),
            "init container" (that the export does not show with its new settings),
            "ingress controller" (that is not simulated, so that a policy may or may not admit it),
            "storage driver" (which does not run in the copy) or "hidden address" (in settings that the export lacks).
        resources: The resources on which the result depends, such as "poddisruptionbudgets.policy".
        namespace: The namespace in which they are needed, or "" for the whole cluster.
        name: The container, the Service, the driver, the stand-in, the invalid object, or the workload with
            those settings.

    Example:
        >>> Cluster(export="print-lab").kubectl("get secrets").unknown.cause
        'kinds not exported'
    """

    cause: Cause
    resources: tuple[str, ...] = ()
    namespace: str = ""
    name: str = ""

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {"cause": self.cause, "resources": list(self.resources), "namespace": self.namespace, "name": self.name}

    @property
    def is_about_objects(self) -> bool:
        """Whether it is unknown which objects exist, and not only whether one of them will work."""
        return self.cause not in ("changed container", "init container")

    def __str__(self) -> str:
        return f"{self._problem()} {self._remedy()}"

    @property
    def _plurals(self) -> list[str]:
        return [resource.partition(".")[0] for resource in self.resources]

    def _problem(self) -> str:
        if self.cause == "changed container":
            return f"The container {self.name} failed in the export, and the copy cannot run it with its new settings."
        if self.cause == "init container":
            return f"The copy cannot run the init container {self.name}, which is new or has new settings."
        if self.cause == "ingress controller":
            service = f"{self.namespace}/{self.name}"
            return f"The Ingress controller for the Service {service} is not simulated, so its address is unknown."
        if self.cause == "invalid objects" and self.name:
            return f"The result depends on {self.name}, which was left out of the copy as invalid."
        if self.cause == "storage driver":
            return f"A new Pod needs a volume from {self.name}, which does not run in the copy."
        if self.cause == "no definition":
            return f"The export has no definition of the resource {self.resources[0]}."
        *first, last = (_NAMES.get(plural, plural) for plural in self._plurals)
        kinds = f"{', '.join(first)} and {last}" if first else last
        if self.cause == "hidden address":
            return f"{self.name} may need a connection that closes, because it reads {kinds} that the export lacks."
        if self.cause == "invalid objects":
            return f"Some {kinds} of the export are invalid, and were left out."
        if self.cause == "stand-ins" and self.name:
            return f"The result depends on {self.name}, but the copy has only made-up stand-ins for such {kinds}."
        if self.cause == "stand-ins":
            return f"The export lacks {kinds} that other objects need. The copy has stand-ins with made-up values."
        if self.cause == "namespaces not exported":
            place = f"the namespace {self.namespace}" if self.namespace else "some namespaces"
            return f"The export lacks the {kinds} of {place}."
        return f"The export does not show which {kinds} exist."

    def _remedy(self) -> str:
        if self.cause == "changed container":
            return "Only a real cluster can show whether the change repairs it."
        if self.cause == "init container":
            return "Only a real cluster can show whether it succeeds, and so whether its Pods start."
        if self.cause == "ingress controller":
            return "Check that the policies admit the Pods or the addresses from which that controller connects."
        if self.cause == "storage driver":
            return "Only the real cluster can show whether it gets one."
        if self.cause == "no definition" and self.name:
            return "Export again with the guide's command, and with `crds` and that resource among its kinds."
        if self.cause == "no definition":
            return (
                "Write its plural name with its API group, as in `certificates.cert-manager.io`, or export `crds` too."
            )
        if self.cause == "invalid objects":
            return "`course status --verbose` lists them. Correct them in the file, or export the cluster again."
        if self.cause == "namespaces not exported":
            return "Export again with `-A`, which includes all namespaces."
        plurals = self._plurals
        if self.cause in ("stand-ins", "hidden address") and plurals == ["secrets"]:
            return "Only the real cluster has their values."
        return f"Export again with the guide's command, and with `{','.join(plurals)}` among its kinds."


class UnknownResultError(K8sCourseError, TypeError):
    """An unknown result was used as true or false. Either would be a guess, so `assert` and `assert not` both fail.

    Attributes:
        unknown: Why the result is unknown.

    Example:
        >>> try:
        ...     assert not Cluster(export="print-lab").list("secrets")
        ... except UnknownResultError as error:
        ...     error.unknown.cause
        'kinds not exported'
    """

    def __init__(self, unknown: Unknown) -> None:
        super().__init__(unknown)
        self.unknown = unknown

    def __str__(self) -> str:
        return f"The result is unknown. {self.unknown}"


def exit_code_with(unknown: Unknown | None, code: int) -> int:
    """Return the exit code of a command or a script, which is never 0 if a result in it is unknown."""
    return code or (0 if unknown is None else UNKNOWN_EXIT_CODE)


def require_known(unknown: Unknown | None) -> None:
    """Raise UnknownResultError if there is a reason why a result is unknown."""
    if unknown is not None:
        raise UnknownResultError(unknown)
