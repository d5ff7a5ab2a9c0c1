"""The expectation `traffic`, which counts what happens to a series of requests."""

from collections import Counter
from http import HTTPStatus

from k8scourse.analysis.traffic import Probe, destination, send
from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import answer_backend, simulated
from k8scourse.checking.behavior import linked_urls
from k8scourse.kube.kubelet.pod_network import reply_of
from k8scourse.kube.machinery.labels import parse_selector
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import COUNT, LABELS, fields
from k8scourse.scenario.wording import network
from k8scourse.scenario.wording.commands import visit_command
from k8scourse.scenario.wording.fields import Argument


@expectation(
    "traffic",
    '{url: "http://shop.example/", pods: track=canary, percent: 10}',
    fields("url", "gateway pods workload location", headers=LABELS, status=COUNT, percent={**COUNT, "maximum": 100}),
    is_symptom=True,
    words=network.traffic,
    reasons={
        "gateway_missing": "there is no Gateway `{gateway}` with an address",
        "traffic_differs": "of 100 requests for `{url}`, {outcomes}",
        "link_broken": "some visitors get a page that links to `{url}`, and requests for that {outcome}",
    },
)
def traffic(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """These Pods answer 10 of 100 external requests, and the page's links reach a server too.

    `workload` selects Pods by their owner, `status` and `location` count other responses, and `gateway: NAMESPACE/NAME`
    sends the requests to that Gateway's address.
    """
    probe = Probe(argument["url"], argument.get("headers", {}), argument.get("gateway", ""))
    cluster = answer_backend(context).cluster
    traces = simulated(send(cluster, probe))
    if not traces:
        return UnmetExpectation(failure_reason("gateway_missing", gateway=probe.gateway))
    expected = [trace for trace in traces if _is_expected(trace, argument)]
    if len(expected) == argument.get("percent", 100):
        return _broken_link(cluster, probe, expected[0]) if expected else None
    counts = Counter(map(_outcome, traces))
    outcomes = "; ".join(f"{count} {outcome}" for outcome, count in counts.most_common(3))
    reasons = (trace.why for trace in traces if trace.why and trace.code != argument.get("status"))
    found = failure_reason("traffic_differs", url=probe.url, outcomes=outcomes)
    # One request cannot show a share, or which Pod has answered.
    is_plain = (
        not (probe.gateway or probe.headers) and len(counts) == 1 and traces[0].code != argument.get("status", 200)
    )
    command, shows = visit_command(probe.url, traces[0].code, is_external=True) if is_plain else ("", "")
    return UnmetExpectation(found, reason=next(reasons, None), command=command, shows=shows)


def _broken_link(cluster: Cluster, probe: Probe, trace: RequestTrace) -> UnmetExpectation | None:
    """Check that what a page links to reaches a server too."""
    page = reply_of(trace, cluster.view.servers).page if trace.code == HTTPStatus.OK else ""
    for url in linked_urls(probe.url, page):
        [linked] = send(cluster, probe._replace(url=url), count=1)
        if linked.server is None and not linked.location:
            return UnmetExpectation(failure_reason("link_broken", url=url, outcome=_outcome(linked)), reason=linked.why)
    return None


def _is_expected(trace: RequestTrace, argument: Argument) -> bool:
    if trace.code != argument.get("status", 200) or trace.location != argument.get("location", trace.location):
        return False
    if "workload" in argument and destination(trace) != argument["workload"]:
        return False
    if "pods" not in argument:
        return True
    labels = trace.server[0]["metadata"].get("labels", {}) if trace.server else None
    return labels is not None and parse_selector(argument["pods"]).matches(labels)


def _outcome(trace: RequestTrace) -> str:
    """Say what a client observes. The reason is left out, because finding it may be the task."""
    if trace.location:
        return f"get status {trace.code} and go to `{trace.location}`"
    if trace.server is not None and trace.code == 200:
        return f"get status 200 from `{destination(trace)}`"
    return f"get status {trace.code}" if trace.code else f"get no response ({trace.outcome})"
