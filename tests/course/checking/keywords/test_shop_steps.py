"""The goals of the shop judge what customers get and what is stored, however the learner got there."""

from __future__ import annotations

from pathlib import Path

import pytest

from k8scourse.course import Attempt
from k8scourse.course.checking.keywords import shop_steps
from k8scourse.course.checking.keywords.visitor_steps import start_visitors
from tests.support.course.contexts import WEB, code_of, context_after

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
def test_a_promise_needs_every_part_and_runs_each_script_on_a_copy(last, code) -> None:
    delete = {"succeeds": "kubectl delete service web"}
    assert code_of(shop_steps.promise(context_after(WEB), {"that": [delete, delete, last], "otherwise": "No."})) == code
