"""The bounds of `ready_pods` hold at every moment."""

from k8scourse.checking.keywords.readiness_history import ready_pods
from tests.support.checking.contexts import code_of, context_after
from tests.support.small_tasks import goal, small_attempt


def test_a_brief_dip_or_surge_counts_but_only_among_the_selected_pods(tmp_path):
    bounds = [
        {"at_least": 1, "at_most": 3},
        {"at_least": 2},
        {"at_most": 2},
        {"at_most": 1, "namespace": "kube-public"},
    ]
    goals = [
        goal(str(number), expect=[{"ready_pods": {"selector": "app=db", **bound}}])
        for number, bound in enumerate(bounds)
    ]
    setup = [{"kubectl": "create deployment db --image=nginx --replicas=2"}]
    attempt = small_attempt(tmp_path, *goals, setup=setup, cluster={"nodes": 1, "start_delays": False})
    attempt.run("kubectl run other --image=nginx; kubectl create deployment db --image=nginx -n kube-public")
    attempt.run("kubectl run unready --image=nginx:1.277 -l app=db")
    attempt.run("for count in 1 3 2; do kubectl scale deployment db --replicas=$count; done")
    assert [outcome.verdict for outcome in attempt.check().goals] == ["passed", "failed", "failed", "passed"]


TWO_PODS = "kubectl run db --image=busybox -- sleep infinity; kubectl run other --image=nginx"


def test_the_starting_state_counts_even_if_nothing_happens():
    context = context_after(TWO_PODS)
    context.backend.cluster = context.backend.start
    assert ready_pods(context, {"selector": "run=db", "at_most": 1}) is None
    assert code_of(ready_pods(context, {"selector": "run=db", "at_least": 2})) == "ready_pods_out_of_bounds"


def test_a_terminating_pod_is_not_ready():
    context = context_after(TWO_PODS, "kubectl delete pod db --wait=false")
    assert code_of(ready_pods(context, {"selector": "run=db", "at_least": 1})) == "ready_pods_out_of_bounds"
