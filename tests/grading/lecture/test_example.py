"""The three steps are true, and can be read from the back of a room."""

import json
import re
from importlib import resources

import pytest

from k8scourse.checking.checker import log_of
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task, load_solution, load_task
from k8scourse.grading.lecture.example import Example, authors_example, build_example
from k8scourse.grading.lecture.mistakes import Mistake, WorkState, replayed
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY

pytestmark = pytest.mark.slow

POLICY_TASK = "network-policies/protect-the-orders"
CLIENTS = {"matchExpressions": [{"key": "app", "operator": "In", "values": ["web", "worker"]}]}


def study(name: str, answer: object, *, is_corrected: bool = False) -> tuple[Mistake, Example]:
    task = find_task(name)
    variant = task.variant(SELF_STUDY)
    answers = answer, load_solution(task).solution
    log, later = (log_of(task, variant, as_answers(task, one, variant)) for one in answers)
    mistake = next(WorkState(replayed(task, variant, log)).confirmed())
    example = build_example(task, variant, mistake.key, log, later if is_corrected else (), has_pictures=True)
    assert example
    return mistake, example


def backward_policy(selector: object) -> str:
    spec = {"podSelector": selector, "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "redis"}}}]}]}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "p"}, "spec": spec}
    return f"echo '{json.dumps(policy)}' | kubectl apply -f -"


def test_a_selector_is_one_field_however_it_is_written() -> None:
    selectors = CLIENTS, {"matchLabels": {"app": "web"}}
    assert len({study(POLICY_TASK, backward_policy(selector))[0].key for selector in selectors}) == 1


@pytest.mark.parametrize(("is_corrected", "source"), [(True, "own correction"), (False, "")])
def test_an_edit_that_fails_the_next_goal_is_not_shown_as_the_fix(is_corrected: bool, source: str) -> None:
    _, example = study(POLICY_TASK, backward_policy(CLIENTS), is_corrected=is_corrected)
    assert example["fix_source"] == source


def test_the_picture_shows_the_request_that_is_wrongly_allowed() -> None:
    name = "rbac/restrict-to-one-secret"
    task = find_task(name)
    example = authors_example(task, task.variant(SELF_STUDY), 0, has_pictures=True)
    assert "can also get secrets" in example["observed"] and "resourceNames" in str(example["fix"])
    assert "Allowed, but should not be" in example["frames"][-1].get("text", "")
    assert "Forbidden, as it should be" in example["fixed_frames"][-1].get("text", "")


def test_a_slide_without_the_authors_words_says_only_what_was_measured() -> None:
    task = load_task(resources.files("k8scourse.grading.classroom") / "template/exercises/deployments/scale-out")
    example = authors_example(task, task.variant(SELF_STUDY), 1, has_pictures=True)
    assert re.fullmatch(r"There is 1 Pod labeled `app=\S+`\.", example["observed"])


def test_the_picture_of_a_fix_does_not_show_what_the_test_breaks_afterwards() -> None:
    selector = "spec: {template: {spec: {nodeSelector: {pool: db}}}}"
    _, example = study("taints/node-for-redis", f"kubectl patch deployment redis -p '{selector}'", is_corrected=True)
    assert "waits for a node" in json.dumps(example["frames"][-1])
    assert not re.search("SchedulingDisabled|waits for a node", json.dumps(example["fixed_frames"]))


def test_a_picture_is_kept_if_only_the_visitors_page_changes() -> None:
    task = find_task("concepts/first-outage")
    example = authors_example(task, task.variant(SELF_STUDY), 0, has_pictures=True)
    assert example["frames"] and example["fixed_frames"]


@pytest.mark.parametrize(
    ("name", "command"),
    [("releasing/upgrade-a-release", "-f shop-values.yaml"), ("storage/move-the-orders", "kubectl patch pv $volume")],
)
def test_a_fix_shows_the_command_that_uses_its_file_or_variable(name: str, command: str) -> None:
    task = find_task(name)
    example = authors_example(task, task.variant(SELF_STUDY), 0, has_pictures=False)
    added = [line.text for listing in example["fix"] for line in listing.lines if line.role == "added"]
    assert any(command in line for line in added)


def test_an_example_has_no_comments_but_keeps_a_quoted_hash() -> None:
    script = """\
cat > pod.yaml <<EOF
# Joerg's Pod
apiVersion: v1  # 桐山雲の宿題
kind: Pod
metadata: {name: night, annotations: {rank: "No. #1"}}
spec: {containers: [{name: shop, image: "photo-shop:2.0"}]}
EOF
kubectl apply -f pod.yaml # Joerg's try
"""
    shown = str(study("concepts/pod-from-nothing", script)[1])
    assert "No. #1" in shown and not re.search("Joerg|桐山雲", shown)


UNFINISHED = {
    "taints/node-for-redis": 0,
    "storage/keep-the-orders": 2,
    "storage/empty-gallery": 0,
    "event-driven-scaling/survive-the-rush": 2,
    "etcd/read-the-password": 0,
    "etcd/repair-without-quorum": 0,
    "etcd/force-an-election": 0,
}
"""The position of each wrong answer that cannot be told from unfinished work, and so has no slide."""


def core_tasks() -> list[object]:
    outline = course_outline()
    pages = [*(page for chapter in outline.chapters for page in chapter.pages), *outline.endings]
    names = [name for page in pages if page.core for name in page.tasks]
    marks = {"concepts/port-on-every-node": pytest.mark.fast, "taints/node-for-redis": ()}
    return [pytest.param(name, marks=marks.get(name, pytest.mark.long)) for name in names]


@pytest.mark.parametrize("name", core_tasks())
def test_each_of_the_authors_slides_has_one_mistake_and_a_fix_that_works(name: str) -> None:
    task = find_task(name)
    variant = task.variant(SELF_STUDY)

    def state_of(answer: object) -> WorkState:
        return WorkState(replayed(task, variant, log_of(task, variant, as_answers(task, answer, variant))))

    assert state_of(task.correct_answers(variant)[0]).evaluation.is_solved
    for position, wrong in enumerate(load_solution(task).wrong):
        found = [one.wrong_answer for one in state_of(wrong.answer).mistakes if one.kind == "goal"]
        if UNFINISHED.get(name) == position:
            assert found == [None], wrong.misconception
            continue
        assert found == [position], wrong.misconception
        example = authors_example(task, variant, position, has_pictures=False)
        assert example["done"] and example["fix"] and example["observed"], wrong.misconception


def test_a_long_patch_is_shown_as_the_lines_that_it_adds() -> None:
    mount = {"name": "pages", "mountPath": "/usr/share/nginx/html/index.html", "subPath": "index.html"}
    pod = {
        "volumes": [{"name": "pages", "configMap": {"name": "help-pages"}}],
        "containers": [{"name": "nginx", "volumeMounts": [mount]}],
    }
    patch = json.dumps({"spec": {"template": {"spec": pod}}})
    _, example = study("storage/mount-a-configmap", f"kubectl patch deployment help -p '{patch}'")
    [listing] = example["done"]
    assert "subPath: index.html" in [line.text.strip() for line in listing.lines if line.role == "decisive"]
    assert "dnsPolicy" not in str(example["fix"])


def test_the_example_and_the_fix_show_the_version_of_a_file_that_has_done_the_harm() -> None:
    script = """\
cat > class.yaml <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: bulk-storage}
provisioner: ebs.csi.aws.com
parameters: {type: gp3}
EOF
kubectl apply -f class.yaml
sleep 30
sed -i s/gp3/st1/ class.yaml
kubectl delete -f class.yaml
kubectl apply -f class.yaml
"""
    _, example = study("storage/cheap-disks", script)
    assert example["fix_source"] == "tested edit"
    assert "gp3" in example["text"]
    for listings in (example["done"], example["fix"]):
        assert any("{type: gp3}" in line.text for listing in listings for line in listing.lines)
