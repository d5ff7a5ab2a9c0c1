"""Says why the requests fail that a learner has sent from a Pod, for example with `kubectl exec`."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from typing import TYPE_CHECKING

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.access.forbidden_messages import parse_forbidden_message
from k8scourse.analysis.access.request_attributes import describe_request
from k8scourse.analysis.access.subjects import SERVICE_ACCOUNT, Subject, parse_subject
from k8scourse.analysis.reasons.links import Finding, follow
from k8scourse.analysis.reasons.words import Severity, statement
from k8scourse.kube.kubelet.failing_requests import side_queries
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.queries import SentRequest
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.networking.addresses import key_of
from k8scourse.kube.networking.dns import ZONE
from k8scourse.kube.networking.url import parse_url
from k8scourse.kube.shell.network_programs import KUBECTL

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_TRACED_SCHEMES = ("http", "tcp:", "dns:", "icmp:")
_MAX_TRACED = 10
_MAX_SHOWN = 2


def refused_requests(cluster: BaseCluster, obj: Object, pods: Sequence[Object]) -> list[Finding]:
    """Return why the latest requests from *pods* would still fail, or those that are meant for the Service *obj*."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return []
    is_service = obj["kind"] == "Service"
    if is_service:
        senders = sorted(kubelet.queries.senders())
        pods = [pod for namespace, name in senders if (pod := cluster.view.informers.get("pods", name, namespace))]
    findings = []
    for pod in pods:
        sent = kubelet.queries.sent_requests(pod)
        if is_service:
            meant = [request for request in sent if _is_meant_for(cluster, request.url, pod, obj)]
            findings += _failures(cluster, pod, meant)
        elif sent:
            # The kubelet has a reason of its own for a failing request of the main process.
            findings += _failures(cluster, pod, [request for request in sent if request.reply is None])
            findings += islice(_denials(cluster, pod, sent), 1)
        if findings:
            break
    return findings[:_MAX_SHOWN]


def printed_denial(cluster: BaseCluster, finding: Finding) -> Finding | None:
    """Return why RBAC still refuses a request, if *finding* is about a container that has printed the refusal."""
    hints = [facts for reason in finding.chain for _, facts in reason.facts.get("hints") or ()]
    for message in [facts["refusal"] for facts in hints if "refusal" in facts]:
        try:
            name, request = parse_forbidden_message(message)
        except ValueError:  # The program has shortened the message.
            continue
        user = parse_subject(name).user
        if not cluster.view.authorizer.authorize(user, request).allowed:
            return follow(cluster, denial_reason(cluster.view.policy, user, request))
    return None


def _is_meant_for(cluster: BaseCluster, url: str, pod: Object, service: Object) -> bool:
    """Return whether a URL has the address of a Service, or its name with or without its namespace."""
    name, namespace = service["metadata"]["name"], service["metadata"]["namespace"]
    try:
        host = parse_url(url).host
    except ValueError:
        return False
    if host == name:
        # The short name means the Service beside the Pod, if there is one.
        home = pod["metadata"]["namespace"]
        return home == namespace or cluster.view.informers.get("services", name, home) is None
    return host == service["spec"].get("clusterIP") or f"{host}.".startswith(f"{name}.{namespace}.")


def _failures(cluster: BaseCluster, pod: Object, sent: Sequence[SentRequest]) -> Iterator[Finding]:
    namespace = pod["metadata"]["namespace"]
    side = side_queries([request.url for request in sent], namespace)
    for container, url, _ in reversed(sent[-_MAX_TRACED:]):
        if url in side or not url.startswith(_TRACED_SCHEMES):
            continue
        # `nslookup` has added the search domain to the name that was typed.
        typed = url.removesuffix(f".{namespace}.svc.{ZONE}.") if url.startswith("dns:") else url
        try:
            why = cluster.view.trace(typed, key_of(pod)).why
        except ValueError, ApiError:  # The URL is invalid, or the Pod's status does not say yet that it runs.
            continue
        if why and why.code == Code.SERVICE_LACKS_PORT and typed.startswith("icmp:"):
            yield Finding(Severity.NORMAL, lead=statement("service_ignores_ping", service=why.subject[2]))
        elif why:
            address = typed.removeprefix("dns://").partition("#")[0].rstrip(".")
            yield follow(cluster, reason_for(pod, Code.REQUEST_FAILS, why, container=container, url=address))


def _denials(cluster: BaseCluster, pod: Object, sent: Sequence[SentRequest]) -> Iterator[Finding]:
    """Yield the requests of a Pod to the API server that RBAC has refused, and would refuse again."""
    account = Subject(SERVICE_ACCOUNT, pod["spec"].get("serviceAccountName", "default"), pod["metadata"]["namespace"])
    requests = []
    for _, url, reply in sent:
        if reply is None and url.startswith((KUBECTL, "https://kubernetes")):
            checks = cluster.view.access_checks
            requests += [check.info for check in checks if not check.allowed and check.user.name == account.user.name]
        elif reply is not None:
            with suppress(ValueError):
                # The page is JSON, in which quotes are escaped.
                user, request = parse_forbidden_message(reply.page.replace('\\"', '"'))
                requests += [request] if user == account.user.name else []
    for request in reversed(requests):
        if not cluster.view.authorizer.authorize(account.user, request).allowed:
            lead = f"The Pod {pod['metadata']['name']} uses the {account}, which may not {describe_request(request)}."
            denial = follow(cluster, denial_reason(cluster.view.policy, account.user, request))
            yield denial._replace(severity=Severity.WARNING, lead=lead)
