"""A lesson or a task opens on a running shop whose manifests are those of the milestones' solutions."""

from pathlib import Path

import pytest
import yaml

from k8scourse.content.folders import content_dir
from k8scourse.content.loader import find_stage, find_task, load_solution, load_task
from k8scourse.course import Attempt
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY

STAGES = yaml.safe_load((content_dir("exercises") / "project" / "stages.yaml").read_text(encoding="utf-8"))
INCOMPLETE = ("address", "no-address")
"""The stages of the first lessons, to which the learner adds the Pods or the Service."""
TASK = """\
title: More visitors
type: practice
task: Add a replica.
variables: {count: [3, 4]}
goals:
- goal: Visitors see the gallery.
  expect: [{gallery: 6}]
"""


def task_with(text: str, folder: Path) -> Task:
    path = folder / "shop" / "tasks" / "more.yaml"
    path.parent.mkdir(parents=True)
    path.write_text(TASK + text, encoding="utf-8")
    return load_task(path, strict=True)


@pytest.mark.parametrize("name", INCOMPLETE)
def test_an_incomplete_stage_serves_no_visitor(name: str, tmp_path: Path) -> None:
    task = task_with(f"stage: {name}", tmp_path)
    cluster = Attempt(task, task.variant(SELF_STUDY), tmp_path).cluster
    assert cluster.view.visitors is not None
    served, _ = cluster.view.visitors.counts(cluster.now)
    assert served == 0


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in STAGES if name not in INCOMPLETE])
def test_a_stage_opens_with_served_visitors_and_without_warnings(name: str, tmp_path: Path) -> None:
    task = task_with(f"stage: {name}", tmp_path)
    attempt = Attempt(task, task.variant(SELF_STUDY), tmp_path)
    visitors = attempt.cluster.view.visitors
    assert visitors is not None
    assert visitors.counts(attempt.cluster.now) == (10, 0)
    assert "sunset" in attempt.cluster.view.visits(attempt.cluster.now)[0].page
    assert not [event["message"] for event in attempt.cluster.list("events") if event["type"] == "Warning"]


def test_the_manifests_are_those_of_the_reference() -> None:
    reference = load_solution(find_task("project/volumes")).as_written["files"]
    assert find_stage("orders-on-volume").files["redis.yaml"] == reference["shop/redis.yaml"]


def test_changes_reach_the_cluster_and_the_editor_of_a_handout(tmp_path: Path) -> None:
    changes = 'changes: {web.yaml: {"replicas: 2": "replicas: $(count)"}}'
    task = task_with(f"stage: orders\n{changes}\nfiles: {{web.yaml: {{}}, redis.yaml: {{}}}}", tmp_path)
    handout = parse_handout(serialize_handout(task, task.variant(SELF_STUDY)))
    attempt = Attempt(handout, handout.variant(SELF_STUDY), tmp_path)
    assert attempt.cluster.get("deployment", "web")["spec"]["replicas"] == 3
    assert "replicas: 3" in attempt.session.files.texts()["web.yaml"]
    assert attempt.session.files.texts()["redis.yaml"] == find_stage("orders").files["redis.yaml"]


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("stage: galery", r":8: .*stage: .*gallery"),
        ("stage: gallery\nfiles: {wbe.yaml: {}}", r":9: .*web\.yaml"),
        ("stage: gallery\nchanges:\n  web.yaml:\n    'app: web': 'app: x'", r":11: .*occurs 2 times"),
        ("stage: gallery\nsolution: {files: {web.yaml: {nothing: x}}}", r":9: .*occurs 0 times"),
        ("stage: gallery\nchanges: [web.yaml]", r":9: .*changes"),
        ("changes: {web.yaml: text}", r":8: .*`stage`"),
        ("files: {web.yaml: {}}", r":8: .*`stage`"),
    ],
)
def test_a_task_that_does_not_fit_its_stage_gets_one_error_with_its_line(text: str, error: str, tmp_path: Path) -> None:
    with pytest.raises(InvalidScenarioFileError, match=error) as raised:
        task_with(text, tmp_path)
    assert len(raised.value.errors) == 1


def test_a_lesson_starts_alike_whatever_was_done_to_its_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    name = "storage/volumes-and-claims"
    start = lesson_start(name, {})
    first = lesson_cluster(name, start)
    with first.workspace.running_cell():
        first.workspace.write_text("albums.yaml", "from a later cell")
    first.shell("echo mine > web.yaml; rm services.yaml")

    again = lesson_cluster(name, start)
    assert again.list("pods") == first.list("pods")
    assert again.view.initial_revision == again.revision
    with again.workspace.running_cell():
        texts = {path: again.workspace.read_text(path) for path in start.stage.files}
    assert texts == {**start.stage.files, "web.yaml": "mine\n"}


def test_a_lesson_notes_what_its_cells_assume_and_not_what_its_stage_does(tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    name = "storage/dynamic-provisioning"
    cluster = lesson_cluster(name, lesson_start(name, {}))
    storage_class = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "ebs.csi.aws.com"}
    cluster.apply({**storage_class, "metadata": {"name": "fast-storage"}})
    started = cluster.shell("kubectl rollout status deployment redis --timeout=2m")
    assert (started.ok, started.notes) == (True, ())
    assert cluster.shell("kubectl run own --image=example.com/own:1; sleep 30").notes
