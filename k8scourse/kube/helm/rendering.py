"""Renders a chart's templates into manifests, sorted into the order in which Helm installs them.

Source: helm/helm, pkg/engine and pkg/release/v1/util.
"""

import posixpath
import re
from base64 import b64encode
from collections.abc import Iterator
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from functools import partial
from typing import Any, NamedTuple

from k8scourse.kube.helm.chart import OTHER_FIELDS, TEXT_FIELDS, Chart
from k8scourse.kube.helm.command_table import VERSION
from k8scourse.kube.helm.errors import HelmError, wrapped
from k8scourse.kube.helm.functions import ChartFailure, new_templates, to_yaml
from k8scourse.kube.helm.repository import satisfies
from k8scourse.kube.helm.values import Values, coalesce
from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import unstructured, version
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.go_template import TemplateError
from k8scourse.kube.machinery.merge_patch import cannot_unmarshal
from k8scourse.kube.machinery.yaml import read_documents

MAX_MANIFESTS = 300
_INSTALL_ORDER = (
    *("PriorityClass", "Namespace", "NetworkPolicy", "ResourceQuota", "LimitRange", "PodSecurityPolicy"),
    *("PodDisruptionBudget", "ServiceAccount", "Secret", "ConfigMap", "StorageClass", "PersistentVolume"),
    *("PersistentVolumeClaim", "CustomResourceDefinition", "ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"),
    *("Service", "DaemonSet", "Pod", "ReplicationController", "ReplicaSet", "Deployment", "HorizontalPodAutoscaler"),
    *("StatefulSet", "Job", "CronJob", "IngressClass", "Ingress", "APIService", "MutatingWebhookConfiguration"),
    "ValidatingWebhookConfiguration",
)
_CLIENT_GROUPS = {
    "v1": "apps autoscaling batch policy",
    "v2": "autoscaling",
    "v1beta1": "apps batch extensions policy",
    "v1beta2": "apps",
}
_CLIENT_K8S_IO_GROUPS = (
    *("admissionregistration", "apiextensions", "authentication", "authorization", "certificates", "coordination"),
    *("discovery", "events", "flowcontrol.apiserver", "networking", "node", "rbac.authorization", "resource"),
    *("scheduling", "storage"),
)
_CLIENT_APIS = (
    "v1",
    *(f"{group}/{name}" for name, groups in _CLIENT_GROUPS.items() for group in groups.split()),
    *(f"{group}.k8s.io/{name}" for group in _CLIENT_K8S_IO_GROUPS for name in ("v1", "v1beta1")),
)
"""What `helm template` assumes about the cluster: the versions that its client library knows, even removed ones."""
_TEMPLATE_STEPS_PER_SHELL_STEP = 200
_SEPARATOR = re.compile(r"^---[ \t]*", re.MULTILINE)


class Manifest(NamedTuple):
    """One rendered YAML document, and the events of a hook."""

    path: str
    text: str
    kind: str = ""
    name: str = ""
    events: tuple[str, ...] = ()

    def __str__(self) -> str:
        return f"---\n# Source: {self.path}\n{self.text}\n"

    @property
    def is_test(self) -> bool:
        return bool(self.events) and all(event.startswith("test") for event in self.events)


@dataclass(slots=True)
class Rendered:
    """What a chart produces."""

    manifests: list[Manifest] = field(default_factory=list)
    hooks: list[Manifest] = field(default_factory=list)
    notes: str = ""


class InvalidYamlError(HelmError):
    """A template has produced invalid YAML. `output` is the output of all templates, which --debug shows."""

    output = ""


class _Files(dict[str, bytes]):
    """`.Files`."""

    def Get(self, path: str) -> str:
        return self.GetBytes(path).decode(errors="replace")

    def GetBytes(self, path: str) -> bytes:
        return self.get(path, b"")

    def Lines(self, path: str) -> list[str]:
        return self.Get(path).removesuffix("\n").split("\n") if self.get(path) else []

    def Glob(self, pattern: str) -> _Files:
        if "{" in pattern or len(pattern) > 200:
            raise NotSimulatedError("this pattern for .Files.Glob")
        depth = pattern.count("/")
        paths = (path for path in self if "**" in pattern or path.count("/") == depth)
        return _Files({path: self[path] for path in paths if fnmatchcase(path, pattern)})

    def AsConfig(self) -> str:
        return to_yaml({posixpath.basename(path): self.Get(path) for path in self})

    def AsSecrets(self) -> str:
        return to_yaml({posixpath.basename(path): b64encode(data).decode() for path, data in self.items()})


class _ApiVersions(list[str]):
    """`.Capabilities.APIVersions`."""

    def Has(self, name: str) -> bool:
        return name in self


class _KubeVersion(str):
    """`.Capabilities.KubeVersion`."""

    Major = version.MAJOR
    Minor = version.MINOR
    Version = GitVersion = property(str)


class _Values(dict[str, Any]):
    """`.Values`."""

    def AsMap(self) -> Values:
        return self


def render(session: Session, chart: Chart, values: Values, release: dict[str, Any], *, online: bool) -> Rendered:
    """Run a chart's templates with the user's *values*.

    Args:
        session: Provides the clock, and the API server if *online*.
        chart: The chart.
        values: What overrides the chart's defaults.
        release: The name, namespace and revision, as templates see them in `.Release`.
        online: Whether `.Capabilities` asks the cluster, and `lookup` too, except in a client dry run.

    Returns:
        The manifests, hooks and notes.

    Raises:
        KubectlError: A template is invalid, fails, or needs something that is not simulated.
    """
    kube_version = version.GIT_VERSION if online else f"v{version.RELEASE}.0"
    _check(session, chart, kube_version)
    base = f"{chart.name}/templates"
    data = {
        "Values": _Values(copy_json(coalesce(chart.values, values))),
        "Release": {**release, "Service": "Helm"},
        "Chart": _chart_data(chart),
        "Files": _Files(chart.files),
        "Subcharts": {},
        "Capabilities": {
            "APIVersions": _ApiVersions(_served_apis(session) if online else _CLIENT_APIS),
            "KubeVersion": _KubeVersion(kube_version),
            "HelmVersion": {"Version": VERSION},
        },
    }
    now = session.clock.now
    may_look_up = online and session.flag("dry-run") in ("none", "false", "server")
    templates = new_templates(now, f"{now} {release}", partial(_lookup, session if may_look_up else None))
    # Of two definitions with one name, the one in the file with the shorter path wins.
    paths = sorted(chart.templates, key=lambda path: (path.count("/"), path), reverse=True)
    outputs: dict[str, str] = {}
    try:
        for path in paths:
            templates.parse(f"{chart.name}/{path}", chart.text(path))
        for name in (f"{chart.name}/{path}" for path in paths if not posixpath.basename(path).startswith("_")):
            data["Template"] = {"Name": name, "BasePath": base}
            outputs[name] = templates.execute(name, data).replace("<no value>", "")
    except TemplateError as error:
        raise _template_error(error) from error
    finally:
        session.console.steps += templates.steps / _TEMPLATE_STEPS_PER_SHELL_STEP
    notes = outputs.get(f"{base}/NOTES.txt", "")
    outputs = {name: text for name, text in sorted(outputs.items()) if text.strip() and not name.endswith("NOTES.txt")}
    try:
        manifests = sorted(_split(outputs), key=lambda manifest: install_rank(manifest.kind))
    except HelmError as error:
        invalid = InvalidYamlError(error.message)
        invalid.output = "".join(str(Manifest(name, text)) for name, text in outputs.items())
        raise invalid from error
    hooks = [manifest for manifest in manifests if manifest.events]
    return Rendered([manifest for manifest in manifests if not manifest.events], hooks, notes)


def install_rank(kind: str) -> tuple[int, str]:
    """Return the key by which objects are sorted for installation. Unknown kinds come last."""
    return (_INSTALL_ORDER.index(kind) if kind in _INSTALL_ORDER else len(_INSTALL_ORDER)), kind


def _check(session: Session, chart: Chart, kube_version: str) -> None:
    if chart.metadata.get("dependencies") or any(re.match(r"charts/[^._]", path) for path in chart.content):
        raise NotSimulatedError("a chart with dependencies")
    if chart.metadata.get("type") == "library":
        raise HelmError("library charts are not installable")
    if not satisfies(kube_version, constraint := chart.metadata.get("kubeVersion", "")):
        raise HelmError(
            f"chart requires kubeVersion: {constraint} which is incompatible with Kubernetes {kube_version}"
        )
    if "values.schema.json" in chart.content:
        session.console.notes.append("values.schema.json is not simulated. The values are assumed to be valid.")


def _chart_data(chart: Chart) -> dict[str, Any]:
    """Return `.Chart`, which has the field names of a Go struct."""
    empty = {key: [] for key in OTHER_FIELDS} | {"deprecated": False, "annotations": {}}
    data = _go_fields(dict.fromkeys(TEXT_FIELDS, "") | empty | copy_json(chart.metadata))
    if isinstance(people := data["Maintainers"], list):
        blank = dict.fromkeys(("name", "email", "url"), "")
        data["Maintainers"] = [_go_fields(blank | person) for person in people if isinstance(person, dict)]
    return data | {"IsRoot": True}


def _go_fields(fields: dict[str, Any]) -> dict[str, Any]:
    acronyms = {"apiVersion": "APIVersion", "url": "URL"}
    return {acronyms.get(key, key[:1].upper() + key[1:]): value for key, value in fields.items()}


def _served_apis(session: Session) -> list[str]:
    resources = session.mapper.resources
    names = {name for each in resources for name in (each.group_version, f"{each.group_version}/{each.kind}")}
    return sorted(names)


def _lookup(session: Session | None, api_version: str, kind: str, namespace: str, name: str) -> Any:
    if session is None:
        return {}
    resource = session.resource_of(api_version, kind)
    found = session.api.find(resource, namespace, name) if name else session.api.list(resource, namespace)
    return copy_json(found or {})


def _template_error(error: TemplateError) -> KubectlError:
    """Format an error with the chain of `include` calls that led to it."""
    if not error.location:
        return HelmError(error.problem)
    if not error.context:
        return HelmError(f"parse error at ({error.location}): {error.problem}")
    lines: list[str] = []
    cause: BaseException | None = error
    while isinstance(cause, TemplateError) and cause.context:
        is_call = isinstance(cause.__cause__, TemplateError)
        problem = f"{cause.problem.partition(':')[0]}:" if is_call else cause.problem
        lines.append(f"{cause.location}\n  {cause.context}:\n    {problem}")
        cause = cause.__cause__
    if isinstance(cause, ChartFailure):
        return HelmError(f"execution error at ({error.location}): {cause}")
    if isinstance(cause, NotSimulatedError):
        cause.place = f"  at {error.location}"
        return cause
    if isinstance(cause, TemplateError):
        return HelmError("\n".join((*lines, str(cause))))
    return HelmError(str(error) if cause else "\n".join(lines))


def _split(outputs: dict[str, str]) -> Iterator[Manifest]:
    parts: list[tuple[str, str]] = []
    for path, output in outputs.items():
        # Only the last document of a file keeps its final line breaks.
        *others, last = _SEPARATOR.split(output)
        parts += [(path, text) for text in (*map(str.strip, others), last.lstrip()) if text]
    if len(parts) > MAX_MANIFESTS:
        raise HelmError(f"the simulator renders at most {MAX_MANIFESTS} manifests from one chart")
    for path, text in parts:
        with wrapped(f"YAML parse error on {path}"):
            head = next((document.value for document in read_documents(text, path)), {})
            if not isinstance(head, dict):
                problem = cannot_unmarshal(head, "util.SimpleHead")
                raise HelmError(f"error unmarshaling JSON: while decoding JSON: {problem}")
        annotations = unstructured.metadata(head).get("annotations")
        hook = annotations.get("helm.sh/hook") if isinstance(annotations, dict) else None
        events = tuple(event.strip().lower() for event in str(hook).split(",")) if hook else ()
        yield Manifest(path, text, str(head.get("kind") or ""), unstructured.string_field(head, "name"), events)
