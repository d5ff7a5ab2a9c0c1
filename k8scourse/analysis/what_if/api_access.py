"""Finds what the workloads lose whose ServiceAccount has a binding, and which therefore need the API server."""

from collections.abc import Container, Iterator, Mapping
from functools import cache

from k8scourse.analysis.access.subjects import GROUP, SERVICE_ACCOUNT, Subject
from k8scourse.analysis.pod_names import pod_key
from k8scourse.analysis.what_if.dependencies import cause_text
from k8scourse.analysis.what_if.impact import API_SERVER, ConnectionChange, Risk
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.what_if.timeline import SETTINGS
from k8scourse.kube.apiserver.authorization.covering import AtomicPermission, covers
from k8scourse.kube.apiserver.authorization.policy import Grant
from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS
from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.networking.objects import SLICES


def lost_api_access(before: Side, after: Side, restricted: Container[str]) -> Iterator[ConnectionChange]:
    """Yield the workloads whose request to it fails only with the change. Gaps matter in *restricted* namespaces."""
    # The API server remembers a request, so the clusters themselves must not get one.
    fork = cache(lambda side: side.cluster.fork())

    def failure(side: Side, subject: tuple[str, str, str]) -> str:
        gaps = side.gaps if subject[1] in restricted else []
        client = side.client(subject)
        if client is None or not _grants(Side(side.cluster, side.pods, gaps), client):
            return ""
        return _failure(Side(fork(side), side.pods, gaps), client)

    for subject in after.pods:
        if (cause := failure(after, subject)) and not failure(before, subject):
            yield ConnectionChange(subject, API_SERVER, 443, False, "`KUBERNETES_SERVICE_HOST`", cause)


def missing_objects(after: Side, deleted: Mapping[str, list[Object]]) -> Iterator[Risk]:
    """Yield the workloads whose roles suggest that they read a deleted setting or custom resource through the API."""
    for resource in (*SETTINGS, DEFINITIONS):
        for obj in deleted.get(resource, ()):
            kind, namespace, name = subject_of(obj)
            if after.cluster.view.informers.get(resource, name, namespace):
                continue
            for subject, pods in after.pods.items():
                grants = _grants(after, pods[-1]) if pods and namespace in ("", subject[1]) else []
                rules = [rule for grant in grants if namespace in ("", grant.namespace) for rule in grant.rules]
                if resource == DEFINITIONS:
                    plural = obj["spec"]["names"]["plural"]
                    wanted = AtomicPermission("list", obj["spec"]["group"], plural)
                    if any(plural in (rule.get("resources") or ()) and covers(rule, wanted) for rule in rules):
                        yield Risk(subject, "requests", f"Its role names `{name}`, which would no longer exist.")
                elif any(covers(rule, AtomicPermission("get", "", resource, name)) for rule in rules):
                    yield Risk(subject, "later", f"It may need the deleted {kind} {name}, which its Role lets it read.")


def _grants(side: Side, pod: Object) -> list[Grant]:
    """Return the bindings that name the ServiceAccount of a Pod. Every account is in groups that have some."""
    account = Subject(SERVICE_ACCOUNT, pod["spec"].get("serviceAccountName", ""), key_of(pod)[0])
    return [grant for grant in side.policy(account.namespace).grants(account.user) if grant.subject["kind"] != GROUP]


def _failure(side: Side, pod: Object) -> str:
    """Return why the token of a Pod is refused or its request does not arrive, or ""."""
    kubelet = side.cluster.view.find_component(Kubelet)
    token = kubelet.queries.token(*key_of(pod)) if kubelet else None
    if token is None:
        return ""
    if side.cluster.control.handle(Request("GET", "/api", headers={"authorization": f"Bearer {token}"})).code == 401:
        account = pod["spec"]["serviceAccountName"]
        return f"Its token is refused as Unauthorized, because the ServiceAccount {account} was deleted."
    _, namespace, name = API_SERVER
    # Policies see the address and the port behind the Service, which differ between clusters.
    side.objects(SLICES, namespace)
    service = side.get("services", name, namespace)
    why = side.cluster.view.trace(f"tcp://{service['spec']['clusterIP']}:443", pod_key(pod)).why if service else None
    return cause_text(side, why) if why else ""
