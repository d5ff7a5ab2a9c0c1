"""Compares what a cluster says about itself with its objects and with requests."""

from collections.abc import Iterator

from k8scourse import Cluster
from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.reasons.links import open_findings
from k8scourse.analysis.reasons.words import command_for, word
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason
from tests.support.reasons.moments import Moment, dig, moments, present_objects
from tests.support.reasons.predicates import PREDICATES, is_deleted, is_ready

# What led to these happened earlier, and was checked then.
_WITH_EARLIER_CAUSES = (Code.RESTARTED, Code.RESTART_LOOP, Code.JOB_FAILED, Code.KILLED_BY_PROBE)


class Auditor:
    """Collects the false reasons, and the failures that have none."""

    def __init__(self) -> None:
        self.problems: list[str] = []
        self._next = 0

    def audit(self, cluster: Cluster, place: str) -> None:
        """Check the reasons that are new since the last call, and the present state."""
        problems = []
        for _, moment in moments(cluster, self._next):
            problems += self._false_reasons(moment.reason, moment)
        self._next = cluster.view.journal.end
        if not cluster.view.api_problem:
            problems += self._about_the_present(cluster)
        self.problems += [f"{place}: {problem}" for problem in dict.fromkeys(problems)]

    def _false_reasons(self, reason: Reason, context: Moment) -> Iterator[str]:
        # These raise an error if the table needs a fact that is missing.
        word(reason)
        command_for(reason)
        try:
            is_true = PREDICATES[Code(reason.code)](Moment(reason, context.objects, context.time, context.written))
        except LookupError, TypeError, StopIteration:  # What the reason speaks of does not exist.
            is_true = False
        if not is_true:
            yield f"{reason.code} is false of {'/'.join(reason.subject)}"
        for cause in () if reason.code in _WITH_EARLIER_CAUSES else reason.causes:
            yield from self._false_reasons(cause, context)

    def _about_the_present(self, cluster: Cluster) -> Iterator[str]:
        objects = present_objects(cluster)
        visits = cluster.view.visits(cluster.now)
        reasons = [visit.why for visit in visits if visit.why]
        checks = [check for check in cluster.view.access_checks if check.policy is cluster.view.policy]
        reasons += [denial_reason(check.policy, check.user, check.info) for check in checks if not check.allowed]
        for reason in reasons:
            yield from self._false_reasons(reason, Moment(reason, objects, cluster.now))
        if obstacle := cluster.view.etcd_obstacle:
            yield from self._false_reasons(obstacle, Moment(obstacle, objects, cluster.now))
            error = "space exceeded" if obstacle.code == Code.ETCD_FULL else "etcdserver"
            if error not in cluster.fork().kubectl("create namespace audit").stderr:
                yield f"a write contradicts {obstacle.code}"
        for visit in visits:
            if visit.path and visit.is_answered == bool(visit.why) and (visit.code or visit.why is None):
                yield f"a visit with the outcome {visit.outcome} {visit.code} has the reason {visit.why}"
        has_scheduler = "kube-scheduler" in cluster.view.config.components
        for subject, obj in objects.items():
            # A known gap (docs/fidelity.md): only the scheduler records why a Pod has no node.
            is_unseen = not has_scheduler and subject[0] == "Pod" and not dig(obj, "spec.nodeName")
            if _has_failed(obj) and not is_unseen and not open_findings(cluster, subject):
                yield f"{'/'.join(subject)} has no reason"
            if subject[0] == "Service" and not subject[1].startswith("kube-"):
                yield from self._about_a_service(cluster, obj, objects, visits)

    def _about_a_service(self, cluster: Cluster, service, objects, visits) -> Iterator[str]:
        namespace, name = service["metadata"]["namespace"], service["metadata"]["name"]
        explanation = cluster.explain(f"service/{name}", namespace=namespace)
        is_failing = any(f"Service/{namespace}/{name}" in visit.path and not visit.is_answered for visit in visits)
        if is_failing and explanation.tone == "good":
            yield f"the Service {name} is called healthy, but its visitors' requests fail"
        for finding in explanation.findings:
            for reason in finding.chain[:1]:
                yield from self._false_reasons(reason, Moment(reason, objects, cluster.now))
        if cluster.view.network.policies or service["spec"].get("clusterIP") in (None, "None"):
            return
        # A request from a node takes another way into the tracer than those of `explain`.
        ports = [port["port"] for port in service["spec"]["ports"] if port["protocol"] == "TCP"]
        for node in cluster.view.informers.list("nodes")[:1]:
            source = f"node/{node['metadata']['name']}"
            is_reached = all(
                cluster.request(source, f"tcp://{service['spec']['clusterIP']}:{port}").reached for port in ports
            )
            claims_failure = any(
                finding.chain[0].code == Code.NO_ENDPOINTS for finding in explanation.findings if finding.chain
            )
            if (is_reached and claims_failure) or (not is_reached and explanation.tone == "good"):
                yield f"requests to the Service {name} contradict: {explanation.headline}"


def _has_failed(obj) -> bool:
    kind = obj["kind"]
    if kind == "Pod":
        return not is_ready(obj) and (dig(obj, "status.phase") != "Succeeded" or is_deleted(obj))
    if kind in ("Deployment", "StatefulSet", "ReplicaSet") and not is_deleted(obj):
        return dig(obj, "status.readyReplicas", 0) < obj["spec"]["replicas"]
    if kind == "Job":
        return any(one["type"] == "Failed" for one in dig(obj, "status.conditions") or ())
    return is_deleted(obj) or (kind == "PersistentVolumeClaim" and dig(obj, "status.phase") != "Bound")
