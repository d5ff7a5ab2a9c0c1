"""`kubectl top`: shows pod and node resource usage from the metrics.k8s.io API.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/top, pkg/metricsutil.
"""

from collections.abc import Iterable, Sequence
from http import HTTPStatus

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.labels import SelectorError, parse_selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import Quantity, parse_quantity
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import parse_time

_GROUP = "metrics.k8s.io"
_ROOT = f"/apis/{_GROUP}/v1beta1"
_CREATION_DELAY = 120_000_000_000
"""The age at which a pod is expected to have metrics (metricsCreationDelay).

metrics-server scrapes the kubelets about every 15 seconds.
"""
_ZERO = parse_quantity("0")


def run(session: Session) -> None:
    """Print the table. Raises KubectlError or ApiError."""
    pods = session.command.endswith("pod")
    usage = "pod [NAME | -l label]" if pods else "node [NAME | -l label]"
    if len(session.words) > 1:
        raise session.usage(usage)
    if session.flag("sort-by") not in ("", "cpu", "memory"):
        raise KubectlError("--sort-by accepts only cpu or memory")
    if session.words and (session.flag("selector") or (pods and session.flag("field-selector"))):
        raise KubectlError(f"only one of NAME or {'selector' if pods else '--selector'} can be provided")
    if session.words and "/" in session.words[0]:
        # client-go refuses such a name, which would address another path.
        raise KubectlError(f"invalid resource name {go_quote(session.words[0])}: [may not contain '/']")
    # Validate the selector before sending it to the metrics API.
    try:
        parse_selector(session.flag("selector"))
    except SelectorError as error:
        raise KubectlError(str(error)) from error
    # The API exists only if metrics-server is installed.
    if not any(group.name == _GROUP for group in session.mapper.groups):
        raise KubectlError("Metrics API not available")
    try:
        (_top_pods if pods else _top_nodes)(session)
    except ApiError as error:
        # A real API server marks such a group as stale in discovery, so kubectl does not find it.
        if error.code == HTTPStatus.SERVICE_UNAVAILABLE:
            raise KubectlError("Metrics API not available") from error
        raise


def _items(session: Session, path: str) -> list[Object]:
    if session.words:
        return [session.api.call("GET", f"{path}/{session.words[0]}")]
    query = {"labelSelector": session.flag("selector")}
    if session.command.endswith("pod"):
        query["fieldSelector"] = session.flag("field-selector")
    return session.api.call("GET", path, query={name: value for name, value in query.items() if value})["items"]


def _print(session: Session, header: Sequence[str], rows: Iterable[Sequence[str]]) -> None:
    lines = [*([] if session.flag("no-headers") else [header]), *rows]
    # Real kubectl ends every column with a tab, which produces trailing spaces.
    session.terminal.out(tabwriter.table("".join("\t".join((*line, "")) + "\n" for line in lines)))


def _amounts(usage: Object) -> tuple[Quantity, Quantity]:
    return parse_quantity(usage.get("cpu", "0")), parse_quantity(usage.get("memory", "0"))


def _format_amounts(amounts: tuple[Quantity, Quantity]) -> tuple[str, str]:
    return f"{amounts[0].milli_value()}m", f"{amounts[1].value() // 1024**2}Mi"


def _sort_key(session: Session, amounts: tuple[Quantity, Quantity], *names: str) -> tuple[int, tuple[str, ...]]:
    """Return the sort key: descending usage with --sort-by, otherwise the name."""
    requested = session.flag("sort-by")
    # Names break ties.
    if not requested:
        return 0, names
    return -(amounts[0].milli_value() if requested == "cpu" else amounts[1].value()), names


# pods


def _sum(containers: Iterable[Object]) -> tuple[Quantity, Quantity]:
    cpu = memory = _ZERO
    for container in containers:
        more = _amounts(container["usage"])
        cpu, memory = cpu + more[0], memory + more[1]
    return cpu, memory


def _top_pods(session: Session) -> None:
    everywhere = session.flag("all-namespaces")
    items = _items(session, f"{_ROOT}/pods" if everywhere else f"{_ROOT}/namespaces/{session.namespace}/pods")
    if not items:
        return _report_empty_metrics(session)
    header = [*(["NAMESPACE"] if everywhere else []), *(["POD"] if session.flag("containers") else [])]
    rows: list[list[str]] = []

    def pod_sort_key(item: Object) -> tuple[int, tuple[str, ...]]:
        metadata = item["metadata"]
        return _sort_key(
            session, _sum(item["containers"]), metadata["namespace"] if everywhere else "", metadata["name"]
        )

    for item in sorted(items, key=pod_sort_key):
        metadata = item["metadata"]
        start = [metadata["namespace"]] if everywhere else []
        if session.flag("containers"):
            of_each = [(one["name"], _amounts(one["usage"])) for one in item["containers"]]
            of_each.sort(key=lambda one: _sort_key(session, one[1], one[0]))
            rows += [[*start, metadata["name"], name, *_format_amounts(amounts)] for name, amounts in of_each]
        else:
            rows.append([*start, metadata["name"], *_format_amounts(_sum(item["containers"]))])
    if session.flag("sum"):
        # Pad the leading columns so that the totals line up.
        before = [""] * len(header)
        total = _sum(one for item in items for one in item["containers"])
        rows += [[*before, "", "________", "________"], [*before, "", *_format_amounts(total)]]
    return _print(session, [*header, "NAME", "CPU(cores)", "MEMORY(bytes)"], rows)


def _report_empty_metrics(session: Session) -> None:
    """Report an empty result, distinguishing new pods from pods that should have metrics (verifyEmptyMetrics)."""
    everywhere = session.flag("all-namespaces")
    pods = session.api.list(
        session.resource_of("v1", "Pod"),
        "" if everywhere else session.namespace,
        labelSelector=session.flag("selector"),
        fieldSelector=session.flag("field-selector"),
    )["items"]
    if pods:
        for pod in pods:
            # A young pod simply hasn't been measured yet.
            metadata, age = pod["metadata"], session.clock.now - parse_time(pod["metadata"]["creationTimestamp"])
            if age > _CREATION_DELAY:
                name = f"{metadata['namespace']}/{metadata['name']}"
                raise KubectlError(f"Metrics not available for pod {name}, age: {format_duration(age)}")
        raise KubectlError("metrics not available yet")
    place = "" if everywhere else f" in {session.namespace} namespace."
    session.terminal.err(f"No resources found{place}\n")


# nodes


def _top_nodes(session: Session) -> None:
    items = _items(session, f"{_ROOT}/nodes")
    if not items:
        raise KubectlError("metrics not available yet")
    # Allocatable is the capacity minus system reservations.
    field = "capacity" if session.flag("show-capacity") else "allocatable"
    resource = session.resource_of("v1", "Node")
    rows: list[list[str]] = []
    for item in sorted(items, key=lambda one: _sort_key(session, _amounts(one["usage"]), one["metadata"]["name"])):
        name, used = item["metadata"]["name"], _amounts(item["usage"])
        available = _amounts(session.api.get(resource, "", name)["status"].get(field) or {})
        shares = [_percent(amount, of) for amount, of in zip(used, available, strict=True)]
        cpu, memory = _format_amounts(used)
        rows.append([name, cpu, shares[0], memory, shares[1]])
    _print(session, ["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"], rows)


def _percent(amount: Quantity, of: Quantity) -> str:
    # Truncate instead of rounding.
    return f"{int(amount.milli_value() / of.milli_value() * 100) if of.milli_value() else 0}%"
