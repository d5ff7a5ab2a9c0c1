"""The goals of the shop judge what customers get and what is stored, however the learner got there."""

import re
from pathlib import Path

import pytest

from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.keywords import shop_steps
from k8scourse.checking.keywords.visitor_steps import start_visitors
from k8scourse.checking.phases import PHASES
from k8scourse.course import Attempt
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import NotSimulatedError
from tests.support.checking.answers import create, run, started
from tests.support.checking.contexts import UNKNOWN_SERVER, WEB, code_of, context_after, context_of_stage

CLASS = """\
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: bulk-storage}
provisioner: ebs.csi.aws.com
"""


@pytest.mark.slow
def test_a_disk_keeps_its_type_when_its_class_is_replaced(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/cheap-disks", tmp_path)
    attempt.write("class.yaml", CLASS)
    attempt.run("kubectl apply -f class.yaml; sleep 60")
    attempt.write("class.yaml", CLASS + "parameters: {type: sc1}\n")
    attempt.run("kubectl replace --force -f class.yaml")
    gallery, budget = attempt.check().goals
    assert (gallery.verdict, budget.verdict) == ("passed", "failed")
    assert "gp3" in budget.found


@pytest.mark.slow
def test_a_new_retained_disk_does_not_have_the_orders(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/protect-the-disk", tmp_path)
    attempt.run("kubectl get storageclass standard -o yaml | sed s/Delete/Retain/ | kubectl replace --force -f -")
    attempt.run("kubectl apply view-last-applied pvc/orders > orders.yaml; kubectl scale deploy redis --replicas=0")
    attempt.run("kubectl replace --force -f orders.yaml; kubectl scale deploy redis --replicas=1; sleep 60")
    assert "Retain" in attempt.run("kubectl get pv").stdout
    assert attempt.check().goals[0].verdict == "failed"


TWO_PAGES = f"""{WEB}
kubectl exec deploy/web -- sh -c 'echo "<img alt=cat><img alt=dog>" > /usr/share/nginx/html/index.html'
kubectl run second --image=nginx -l app=web
kubectl exec second -- sh -c 'echo "<img alt=cat>" > /usr/share/nginx/html/index.html'
"""


@pytest.mark.parametrize(
    ("url", "keyword", "argument", "code"),
    [
        ("web", shop_steps.gallery, 1, None),
        ("web", shop_steps.gallery, 2, "pictures_missing"),
        ("web/missing", shop_steps.gallery, 0, "gallery_fails"),
        ("web:81", shop_steps.gallery, 0, "gallery_fails"),
        ("web", shop_steps.page, {"contains": "cat"}, None),
        ("web", shop_steps.page, {"contains": "dog"}, "page_lacks_text"),
        ("web/missing", shop_steps.page, {}, "page_status"),
        ("web/missing", shop_steps.page, {"status": [403, 404]}, None),
        ("web:81", shop_steps.page, {}, "page_unanswered"),
    ],
)
def test_the_worst_page_that_any_pod_serves_decides(url, keyword, argument, code) -> None:
    context = context_after(TWO_PAGES)
    start_visitors(context, f"http://{url}")
    assert code_of(keyword(context, argument)) == code


@pytest.mark.parametrize(
    ("last", "code"),
    [
        ({"printed": 0}, None),
        ({"waiting": 0}, None),
        ({"printed": 1}, "promise_broken"),
        ({"succeeds": "false\ntrue"}, "promise_broken"),
    ],
)
def test_a_promise_needs_every_part_and_runs_each_script_on_a_fork(last, code) -> None:
    delete = {"succeeds": "kubectl delete service web"}
    assert code_of(shop_steps.promise(context_after(WEB), {"that": [delete, delete, last], "otherwise": "No."})) == code


def test_without_visitors_nobody_gets_a_page() -> None:
    assert code_of(shop_steps.gallery(context_after(WEB), 0)) == "gallery_fails"
    assert code_of(shop_steps.page(context_after(WEB), {})) == "page_unanswered"


def test_one_pod_with_an_error_is_enough_to_fail_the_gallery() -> None:
    context = context_after(TWO_PAGES, "kubectl exec second -- rm /usr/share/nginx/html/index.html")
    start_visitors(context, "http://web")
    assert code_of(shop_steps.gallery(context, 0)) == "gallery_fails"


@pytest.mark.parametrize("status", [300, 308])
def test_a_redirect_is_not_the_gallery(status) -> None:
    redirect = "--annotation=nginx.ingress.kubernetes.io/permanent-redirect"
    ingress = "kubectl create ingress web --class=nginx --rule='web.example/*=web:80'"
    context = context_after(WEB, f"{ingress} {redirect}=http://new.example {redirect}-code={status}", "ingress-nginx")
    start_visitors(context, "http://web.example")
    assert code_of(shop_steps.gallery(context, 0)) == "gallery_redirects"


def test_orders_wait_until_a_worker_prints_them_and_are_on_the_volume_meanwhile() -> None:
    context = context_of_stage("orders-on-volume", "kubectl scale deployment worker --replicas=0; sleep 40")
    assert shop_steps.order_prints(context, 2).ok
    assert shop_steps.waiting(context, 2) is None
    assert code_of(shop_steps.waiting(context, 1)) == "orders_waiting"
    assert shop_steps.on_volume(context, {"orders": 2}) is None
    assert code_of(shop_steps.on_volume(context, {"orders": 3})) == "not_on_volume"
    assert code_of(shop_steps.on_volume(context, {"orders": 2, "pictures": 1})) == "not_on_volume"
    run(context.backend.cluster, "kubectl scale deployment worker --replicas=1; sleep 30")
    assert shop_steps.printed(context, 2) is None
    assert code_of(shop_steps.printed(context, 3)) == "orders_unprinted"


def test_ordering_fails_if_the_shop_refuses_and_is_undecided_if_its_program_is_unknown() -> None:
    response = shop_steps.order_prints(context_of_stage("prints", "kubectl delete service redis"), 1)
    assert (response.ok, response.exit_code) == (False, 1)
    context = context_after(UNKNOWN_SERVER)
    start_visitors(context, "http://web")
    with pytest.raises(NotSimulatedError):
        shop_steps.order_prints(context, 1)


def test_two_workers_use_two_hours_and_measuring_that_leaves_the_clock_alone() -> None:
    context = context_after(f"{WEB}\nkubectl create deployment worker --image=nginx --replicas=2")
    before = context.backend.now
    assert shop_steps.worker_minutes(context, 120) is None
    assert code_of(shop_steps.worker_minutes(context, 119)) == "workers_cost"
    assert context.backend.now == before


@pytest.mark.parametrize(("seconds", "minutes"), [(5, 0), (6, 1), (185, 12), (186, 13)])
def test_a_worker_counts_until_the_next_multiple_of_five_seconds(seconds: int, minutes: int) -> None:
    context = context_after(WEB)
    start = f"kubectl run $name -l app=worker --image=busybox --restart=Never -- sleep {seconds}"
    context.backend.cluster.shell(f"for name in a b c d; do {start}; done")
    assert shop_steps.worker_minutes(context, -1).found.facts == {"workers": 4, "minutes": minutes}


def test_a_recorded_hour_shows_the_minutes_after_three_of_them_and_at_its_end() -> None:
    context = context_after(f"{WEB}\nkubectl create deployment worker --image=nginx --replicas=11")
    context.backend.moments = []
    shop_steps.worker_minutes(context, 0)
    assert [re.findall(r"\d+", moment.caption) for moment in context.backend.moments] == [["33"], ["660"]]


CLEAN = "FROM busybox\nCOPY app /app\n"
LEAKY = f"{CLEAN}COPY key /key\nRUN rm /key\n"


@pytest.mark.parametrize(
    ("first", "last", "answer", "code"),
    [
        (LEAKY, CLEAN, "", None),
        (CLEAN, LEAKY, "", "text_in_layer"),
        (LEAKY, CLEAN, "kubectl run app --image=first:1", "text_in_layer"),
        (CLEAN, LEAKY, "kubectl run app --image=first:1", None),
    ],
)
def test_the_image_that_pods_use_or_else_the_last_one_must_not_hide_the_text(first, last, answer, code) -> None:
    context = context_after(WEB)
    for tag, dockerfile in (("first:1", first), ("last:1", last)):
        assert context.backend.cluster.build(dockerfile, {"app": "code", "key": "is tulip-42"}, tag=tag).error is None
    run(context.backend.cluster, answer)
    assert code_of(shop_steps.not_in_layers(context, "tulip-42")) == code


def claim_of(parameters: str) -> str:
    """Return the commands that create a class and a claim for it."""
    spec = "{storageClassName: bulk-storage, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
    return f"echo '{CLASS}{parameters}' | kubectl apply -f -\n{create('PersistentVolumeClaim', 'orders', spec)}"


STATIC = "storageClassName: bulk-storage, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /a}"
REPLACE_CLASS = f"echo '{CLASS}parameters: {{type: gp2}}' | kubectl replace --force -f -"


@pytest.mark.parametrize(
    ("answer", "default", "code"),
    [
        (claim_of("parameters: {type: gp2}"), {"default": "gp3"}, None),
        (claim_of("parameters: {type: gp3}"), {"default": "gp2"}, "disk_parameter"),
        (claim_of(""), {"default": "gp2"}, None),
        (claim_of(""), {}, "disk_lacks_parameter"),
        (f"{claim_of('')}\nsleep 60\n{REPLACE_CLASS}", {}, "disk_lacks_parameter"),
        (f"{create('PersistentVolume', 'old', f'{{{STATIC}}}')}\n{claim_of('')}", {}, "volume_not_provisioned"),
        ("", {}, "claim_unbound"),
    ],
)
def test_a_disk_has_the_parameter_that_its_class_had_when_it_was_created(answer, default, code) -> None:
    argument = {"claim": "orders", "parameter": "type", "one_of": ["gp2"], **default}
    assert (
        code_of(shop_steps.provisioned(context_after("", f"{answer}\nsleep 60", "aws-ebs-csi-driver"), argument))
        == code
    )


def test_pictures_in_a_pod_are_on_no_volume() -> None:
    context = context_of_stage("gallery")
    assert shop_steps.gallery(context, 6) is None
    assert code_of(shop_steps.on_volume(context, {"pictures": 6})) == "not_on_volume"


def test_the_first_order_sets_the_timing_of_the_autoscalers() -> None:
    context = context_of_stage("prints")
    context.backend.pending_phase = PHASES[0]
    assert shop_steps.order_prints(context, 1).exit_code == 0
    assert context.backend.pending_phase is None


def test_an_image_that_the_task_has_built_is_not_the_learners() -> None:
    cluster = started().fork()
    cluster.build(LEAKY, {"app": "code", "key": "tulip-42"}, tag="given:1")
    run(cluster, "kubectl run app --image=given:1")
    backend = AnswerBackend(cluster).fork()
    backend.cluster.build(CLEAN, {"app": "code"}, tag="own:1")
    assert shop_steps.not_in_layers(ScenarioContext(backend), "tulip-42") is None
