"""Makes a change for real, and observes what follows. It shares no code with `what_if`, whose answers it tests."""

from collections import Counter
from collections.abc import Iterator
from itertools import permutations
from typing import Any

from k8scourse import Cluster
from k8scourse.analysis.status.result import Assessment
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminating
from k8scourse.kube.kubectl.output import CommandError
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.networking.objects import INGRESSES

Object = dict[str, Any]
_STRANGER = "198.51.100.7"


def _app(pod: Object) -> str:
    """Return the name of a Pod's workload."""
    metadata = pod["metadata"]
    owner = next(iter(metadata.get("ownerReferences") or ()), metadata)["name"]
    digest = metadata.get("labels", {}).get("pod-template-hash", "")
    return f"{metadata['namespace']}/{owner.removesuffix(f'-{digest}')}"


def _ready(cluster: Cluster) -> list[Object]:
    pods = [pod for pod in cluster.view.informers.list("pods") if is_pod_ready(pod) and not is_terminating(pod)]
    return [pod for pod in pods if "batch.kubernetes.io/job-name" not in pod["metadata"].get("labels", {})]


class _Run:
    """A fork on which a script runs. It remembers the fewest ready Pods that each workload has had."""

    def __init__(self, cluster: Cluster, script: str, seconds: int) -> None:
        self.cluster = cluster.fork()
        if kubelet := self.cluster.view.find_component(Kubelet):
            kubelet.tools.start_delays = True
        self.fewest = Counter(map(_app, _ready(self.cluster)))
        self.cluster.control.add_listener(self)
        self.has_failed = False
        try:
            self.cluster.shell(script, check=True)
        except CommandError:
            self.has_failed = True
        self.cluster.run(f"{max(seconds - int((self.cluster.time - cluster.time).total_seconds()), 0)}s")
        self.cluster.control.remove_listener(self)

    def changed(self, resource: str, _old: Object | None, _new: Object | None) -> None:
        if resource == "pods":
            self.fewest &= Counter(map(_app, _ready(self.cluster)))


def _problems(cluster: Cluster) -> set[str]:
    problems = [problem for problem in cluster.status().problems if problem.assessment is not Assessment.WAITING]
    return {target for problem in problems for target in problem.targets if not target.startswith("node/")}


def _examples(cluster: Cluster) -> dict[str, str]:
    return {_app(pod): f"{pod['metadata']['namespace']}/{pod['metadata']['name']}" for pod in _ready(cluster)}


def _requests(cluster: Cluster) -> dict[tuple[str, str], bool]:
    """Return whether each workload reaches each port of each Service."""
    results = {}
    for service in cluster.view.informers.list("services"):
        for port in service["spec"].get("ports") or ():
            url = f"tcp://{service['metadata']['name']}.{service['metadata']['namespace']}:{port['port']}"
            for app, pod in _examples(cluster).items():
                results[app, url] = all(cluster.view.trace(url, pod, attempt) for attempt in range(4))
    return results


def _urls(cluster: Cluster) -> list[str]:
    rules = [rule for ingress in cluster.view.informers.list(INGRESSES) for rule in ingress["spec"].get("rules", ())]
    return [f"http://{rule.get('host', 'a')}{path['path']}" for rule in rules for path in rule["http"]["paths"]]


def _pages(cluster: Cluster, urls: list[str]) -> list[object]:
    """Return the status and the program that answers each of *urls*, and what the shop's visitors get."""
    traces = [cluster.view.trace(url, "outside") for url in urls]
    visits = {(visit.code, visit.lacks_pictures) for visit in cluster.view.visits(cluster.now)}
    return [*((trace.code, trace.server and _app(trace.server[0])) for trace in traces), visits]


def _files(cluster: Cluster) -> set[tuple[str, str]]:
    """Return the files named `mark` that the Pods of each workload see."""
    files = set()
    for pod in _ready(cluster):
        paths = cluster.view.component(Kubelet).queries.files(pod, pod["spec"]["containers"][0]["name"])
        files |= {(_app(pod), path) for path in paths if path.endswith("/mark")}
    return files


def _permissions(cluster: Cluster) -> set[tuple[str, str, str]]:
    """Return what `can-i --list` prints for the ServiceAccount of each workload."""
    lines = set()
    for pod in _ready(cluster):
        namespace = pod["metadata"]["namespace"]
        user = f"system:serviceaccount:{namespace}:{pod['spec'].get('serviceAccountName', 'default')}"
        listing = cluster.kubectl(f"auth can-i --list -n {namespace} --as={user}").stdout
        lines |= {(_app(pod), namespace, " ".join(line.split())) for line in listing.splitlines()}
    return lines


class Consequences:
    """What differs between a cluster with a change and one without it, after *seconds*."""

    def __init__(self, cluster: Cluster, script: str, seconds: int) -> None:
        self._usual = _Run(cluster, "true", seconds)
        self._changed = _Run(cluster, script, seconds)

    def failed_visits(self) -> Iterator[str]:
        """Yield the addresses of Ingresses that answer only without the change."""
        usual, changed = self._usual.cluster, self._changed.cluster
        return (url for url in _urls(usual) if usual.request("outside", url) and not changed.request("outside", url))

    def harms(self) -> Iterator[str]:
        """Yield the failures, outages, new problems, failed requests, missing files and changed permissions."""
        usual, changed = self._usual.cluster, self._changed.cluster
        if self._changed.has_failed:
            yield "the command fails"
        if not changed.kubectl("get namespaces").ok:
            yield from ["the API stops"] if usual.kubectl("get namespaces").ok else ()
            return
        yield from (f"{app} has fewer Pods" for app in self._usual.fewest - self._changed.fewest)
        yield from (f"{target} has a problem" for target in _problems(changed) - _problems(usual))
        old, new = _requests(usual), _requests(changed)
        yield from (f"{pair} fails" for pair, works in old.items() if works and not new.get(pair, False))
        yield from (f"{file} is missing" for file in _files(usual) - _files(changed))
        apps = _examples(usual).keys() & _examples(changed).keys()
        yield from (f"{line} changes" for line in _permissions(usual) ^ _permissions(changed) if line[0] in apps)

    def lesser_effects(self) -> Iterator[str]:
        """Yield the pages and connections that differ, and what fails when every Pod is replaced."""
        usual, changed = self._usual.cluster, self._changed.cluster
        urls = _urls(usual)
        if _pages(usual, urls) != _pages(changed, urls):
            yield "a page changes"
        old, new = _examples(usual), _examples(changed)
        for client, server in permutations(old.keys() & new.keys(), 2):
            if bool(usual.connect(old[client], old[server], 80)) != bool(changed.connect(new[client], new[server], 80)):
                yield f"the connection from {client} to {server} changes"
        for app in old.keys() & new.keys():
            if bool(usual.connect(_STRANGER, old[app], 80)) != bool(changed.connect(_STRANGER, new[app], 80)):
                yield f"the connection from an outside address to {app} changes"
        restarted = (_Run(side, "kubectl delete pods --all -A --wait=false", 180).cluster for side in (usual, changed))
        expected, found = (Counter(map(_app, _ready(side))) for side in restarted)
        yield from (f"{app} does not start again" for app in expected - found)
