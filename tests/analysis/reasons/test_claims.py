"""Every reason is true of the objects at its moment, and every failure has a reason."""

import json
import random
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

import k8scourse
from k8scourse import Cluster
from k8scourse.analysis.reasons.links import commands
from k8scourse.analysis.reasons.words import table
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, task_ids
from k8scourse.course import Attempt
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.kube.controllers import garbage_collector
from k8scourse.kube.machinery.reasons import Code
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.story import steps_since
from k8scourse.widgets import LivePicture, RoleGraph
from tests.support.effort import sampled
from tests.support.reasons.auditing import Auditor
from tests.support.reasons.predicates import PREDICATES, is_ready
from tests.support.views.playing import play

FAULTS = yaml.safe_load(Path(__file__).with_name("faults.yaml").read_text(encoding="utf-8"))
LESSONS = sorted(content_dir("notebooks").glob("*/*.ipynb"))
TASKS = [*task_ids(), *exercise_ids(content_dir("exercises"))]


@pytest.fixture(scope="module")
def shop() -> Cluster:
    addons = ["aws-ebs-csi-driver"]
    cluster = Cluster.from_config(
        {"nodes": 3, "addons": addons, "start_delays": True, "visitors": {"url": "http://web"}}
    )
    assert all(output.ok for _, output in cluster.terminal().transcript(FAULTS["start"]))
    assert all(pod["status"]["containerStatuses"][0]["ready"] for pod in cluster.list("pods"))
    return cluster


def inject(cluster: Cluster, name: str) -> None:
    fault = FAULTS["faults"][name]
    if fault.get("loses_node"):
        pods = cluster.list("pods", selector=fault["loses_node"])
        node = next((pod["spec"]["nodeName"] for pod in pods if "nodeName" in pod["spec"]), "n1")
        cluster.control.power_off(node)
        cluster.stop_kubelet(node)
    cluster.shell(FAULTS["functions"] + fault["script"])


def test_each_code_has_words_and_a_predicate() -> None:
    assert set(table()) >= set(PREDICATES) == set(Code)


def test_each_entry_without_a_code_is_used() -> None:
    package = Path(k8scourse.__file__).parent
    sources = "".join(
        path.read_text("utf-8")
        for part in ("analysis", "views", "kube/kubelet")
        for path in package.glob(f"{part}/**/*.py")
    )
    assert not [name for name in table().keys() - set(Code) if f'"{name}"' not in sources]


def test_each_code_names_a_lesson() -> None:
    names = {page.name for chapter in course_outline().chapters for page in chapter.pages}
    assert {table()[code].lesson for code in Code} - names == set()


@pytest.mark.slow
@pytest.mark.parametrize("name", FAULTS["faults"])
def test_a_fault_is_named_by_the_captions_and_by_explain(shop: Cluster, name: str) -> None:
    fault = FAULTS["faults"][name]
    cluster = shop.fork()
    auditor = Auditor()
    inject(cluster, name)
    auditor.audit(cluster, name)
    assert not auditor.problems
    explanation = cluster.explain(fault["explain"])
    findings = explanation.findings
    assert bool(explanation.commands) == (name in FAULTS["shown"])
    for command in explanation.commands:
        assert FAULTS["shown"][name] in cluster.shell(command).stdout
    assert any(finding.has(fault["root"]) for finding in findings), findings
    assert commands(findings)
    assert all(cluster.shell(command).ok for command in commands(findings)), commands(findings)
    if "caption" in fault:
        steps = steps_since(cluster, shop.revision, SceneBuilder())
        assert fault["caption"] in " ".join(f"{step.caption} {step.cause}" for step in steps)


@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=pytest.mark.slow if seed < 8 else pytest.mark.long) for seed in range(200)]
)
def test_reasons_are_true_with_several_faults_at_once(shop: Cluster, seed: int) -> None:
    choices = random.Random(seed)
    cluster = shop.fork()
    auditor = Auditor()
    steps = [*choices.sample(sorted(FAULTS["faults"]), 2), *choices.sample(FAULTS["commands"], 4)]
    for step in choices.sample(steps, len(steps)):
        if step in FAULTS["faults"]:
            inject(cluster, step)
        else:
            cluster.shell(step)
        auditor.audit(cluster, step)
    assert not auditor.problems


@pytest.mark.slow
@pytest.mark.parametrize("name", FAULTS["pairs"])
def test_two_faults_at_once_are_both_named(shop: Cluster, name: str) -> None:
    pair = FAULTS["pairs"][name]
    cluster = shop.fork()
    captions = play(LivePicture(cluster, has_history=False), FAULTS["functions"] + pair["script"])
    auditor = Auditor()
    auditor.audit(cluster, name)
    assert not auditor.problems
    explanation = cluster.explain(pair["explain"])
    chains = [reason for finding in explanation.findings for reason in finding.chain]
    assert set(pair["roots"]) <= {reason.code for reason in chains}
    for fact in pair["facts"]:
        assert fact in explanation.headline.replace("`", "")
        assert fact in captions


@pytest.mark.slow
def test_a_node_leads_to_the_budget_that_stops_its_drain_and_on_to_the_pod(shop: Cluster) -> None:
    cluster = shop.fork()
    inject(cluster, "unknown-tag")
    node = next(pod for pod in cluster.list("pods", selector="app=web") if is_ready(pod))["spec"]["nodeName"]
    cluster.kubectl("create pdb all --selector=app=web --min-available=2")
    assert not cluster.kubectl(f"drain {node} --ignore-daemonsets --timeout=10s").ok
    findings = cluster.explain(f"node/{node}").findings
    assert any(finding.has(Code.BUDGET_EXHAUSTED) and finding.has(Code.IMAGE_TAG_UNKNOWN) for finding in findings)
    cluster.kubectl("delete pdb all")
    assert not any(finding.has(Code.EVICTION_REFUSED) for finding in cluster.explain(f"node/{node}").findings)


@pytest.mark.parametrize(
    ("subject", "user", "code"),
    [
        ("--user=ci", "system:serviceaccount:default:ci", Code.SUBJECT_KIND_DIFFERS),
        ("--group=ann", "ann", Code.SUBJECT_KIND_DIFFERS),
        ("--serviceaccount=default:ci", "ci", Code.SUBJECT_KIND_DIFFERS),
        ("--serviceaccount=tools:ci", "system:serviceaccount:default:ci", Code.SUBJECT_ELSEWHERE),
        ("--user=bo", "ann", Code.NO_BINDING),
    ],
)
def test_a_binding_for_a_namesake_is_the_reason_for_a_denial(subject: str, user: str, code: Code) -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl(f"create rolebinding readers --clusterrole=view {subject}")
    captions = play(RoleGraph(cluster, has_history=False), f"kubectl get pods --as={user}")
    (finding,) = cluster.explain(cluster.kubectl(f"get pods --as={user}")).findings
    assert finding.has(code)
    assert ("readers" in captions) == (code != Code.NO_BINDING)
    assert cluster.shell(*commands([finding])).ok
    auditor = Auditor()
    auditor.audit(cluster, subject)
    assert not auditor.problems


def test_a_service_is_not_healthy_without_dns() -> None:
    cluster = Cluster.from_config({"nodes": 1, "addons": ["minikube"]})  # Only this addon runs CoreDNS in Pods.
    cluster.shell("kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80")
    assert cluster.shell("kubectl scale deployment coredns -n kube-system --replicas=0 && sleep 40").ok
    assert any(finding.has(Code.DNS_UNAVAILABLE) for finding in cluster.explain("svc/web").findings)


def test_a_wrong_reason_is_noticed(monkeypatch: pytest.MonkeyPatch) -> None:
    def problems() -> list[str]:
        cluster = Cluster(nodes=1)
        reference = {"apiVersion": "v1", "kind": "ConfigMap", "name": "kube-root-ca.crt"}
        reference["uid"] = cluster.get("configmap", reference["name"], namespace="kube-system")["metadata"]["uid"]
        cluster.create(
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a", "ownerReferences": [reference]}}
        )
        auditor = Auditor()
        auditor.audit(cluster, "test")
        return auditor.problems

    assert not problems()
    about_owner = garbage_collector._about_owner
    monkeypatch.setattr(
        garbage_collector, "_about_owner", lambda obj, _, owner: about_owner(obj, Code.OWNER_GONE, owner)
    )
    assert problems() == ["test: owner_gone is false of Secret/default/a"]


def test_a_failure_without_a_reason_is_noticed() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("run web --image=nginx:1.277")
    cluster.view.journal.close_all(("Pod", "default", "web"), cluster.now, cluster.revision)
    auditor = Auditor()
    auditor.audit(cluster, "test")
    assert auditor.problems == ["test: Pod/default/web has no reason"]


def lesson_steps(path: Path) -> Iterator[Cluster]:
    """Run a lesson's manifests and commands, and yield its cluster after each cell."""
    cluster = None
    for cell in json.loads(path.read_text(encoding="utf-8"))["cells"]:
        source = "".join(cell["source"]) if cell["cell_type"] == "code" else ""
        magic, _, body = source.partition("\n")
        if lesson := re.search(r"^%lesson (\S+) ?(.*)", source, re.MULTILINE):
            cluster = lesson_cluster(lesson[1], lesson_start(lesson[1], yaml.safe_load(lesson[2]) or {}))
        elif cluster and magic.startswith("%%manifest"):
            name = magic.split()[1]
            cluster.workspace.makedirs(cluster.workspace.parent(name))
            cluster.workspace.write_text(name, f"{body}\n")
        elif cluster and magic == "%%shell":
            list(cluster.terminal().transcript(body))
            yield cluster


@pytest.mark.parametrize("path", sampled(LESSONS, 8), ids=lambda path: f"{path.parent.name}/{path.stem}")
def test_reasons_in_lessons_are_true(path: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    auditor = Auditor()
    for number, cluster in enumerate(lesson_steps(path), 1):
        auditor.audit(cluster, f"command {number}")
    assert not auditor.problems


@pytest.mark.parametrize("name", sampled(TASKS, 25))
def test_reasons_in_solutions_and_wrong_answers_are_true(name: str) -> None:
    task = find_task(name)
    if task.solution is None or task.has_only_questions:
        return
    problems = []
    for wrong in (None, *task.solution.wrong):
        attempt = Attempt.open(name)
        if wrong is None:
            attempt.apply_solution()
        else:
            attempt.adopt(dict(as_answers(task, wrong.answer, task.variant(SELF_STUDY))))
        cluster = attempt.cluster.fork()
        cluster.run("30s")
        auditor = Auditor()
        auditor.audit(cluster, str(wrong and wrong.answer)[:80])
        problems += auditor.problems
    assert not problems
