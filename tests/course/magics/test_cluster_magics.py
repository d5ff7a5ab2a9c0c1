"""`new_cluster` and the magics that act on it."""

from pathlib import Path

import pytest

from k8scourse import Cluster
from k8scourse.authoring.notebook_runner import run_notebook
from k8scourse.course import new_cluster
from k8scourse.course.magics.namespace import preloaded_names

SETUP = 'from k8scourse.course import new_cluster\ncluster = new_cluster("lab")\nname = "python"'


@pytest.fixture(autouse=True)
def notebook_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def errors(*cells: str) -> list[str]:
    return run_notebook({"cells": [{"cell_type": "code", "source": source} for source in cells]}).errors


def test_cells_share_files_and_variables_and_continue_after_a_failure() -> None:
    cells = ("%%manifest a/b.txt\nshop", "%%shell\nfalse\nname=$(cat a/b.txt)", "%kubectl create ns $name > out")
    assert errors(SETUP, *cells) == []
    assert Path("files/lab/out").read_text() == "namespace/shop created\n"


@pytest.mark.parametrize("cells", [["%%shell\nls"], [SETUP, "%%manifest\nx"], [SETUP, "%%manifest .\nx"]])
def test_misuse_is_a_usage_error(cells: list[str]) -> None:
    (error,) = errors(*cells)
    assert "UsageError" in error


def test_new_cluster_is_configured_like_cluster() -> None:
    options = {"nodes": 1, "etcd": 3, "bandwidth": "10M"}
    assert new_cluster("lab", **options).internals.config == Cluster(**options).internals.config


def test_the_folder_must_be_inside_files() -> None:
    with pytest.raises(ValueError, match="inside files/"):
        new_cluster("../lab")


LESSON = "%reload_ext k8scourse\n%lesson demo/pods {nodes: 2, addons: [minikube]}"
MANIFEST = "%%manifest a.yaml\nfirst"
FILE = Path("files/demo/pods/a.yaml")


@pytest.mark.slow
def test_a_lesson_has_a_cluster_and_needs_no_imports() -> None:
    uses = [f"assert {name}" for name in preloaded_names()]
    assert errors(LESSON, "assert len(cluster.list('nodes')) == 2", *uses) == []


@pytest.mark.slow
def test_only_the_first_start_of_the_same_lesson_takes_the_cluster_that_was_prepared() -> None:
    service = "get_ipython().magics_manager.registry['WorkbenchMagics'].service"
    warm_up = f"{service}.perform('warm_up', dict(lesson='demo/pods {{nodes: 2}}'))"
    prepare = f"%reload_ext k8scourse\n{warm_up}\nprepared = cluster"
    start = "%lesson demo/pods {nodes: 2}"
    assert errors(prepare, start, "assert cluster is prepared", start, "assert cluster is not prepared") == []
    assert errors(prepare, "%lesson demo/pods {nodes: 3}", "assert len(cluster.list('nodes')) == 3") == []


def test_lessons_in_a_chapter_folder_keep_their_files_next_to_it(monkeypatch: pytest.MonkeyPatch) -> None:
    Path("notebooks/01-demo").mkdir(parents=True)
    monkeypatch.chdir("notebooks/01-demo")
    assert errors(LESSON, MANIFEST) == []
    assert (".." / FILE).is_file()


@pytest.mark.parametrize("line", ["", "../up", "a [1]", "a {nodes: ", "a {nods: 1}", "a {open('ran', 'w')}"])
def test_a_lesson_line_is_data_and_is_validated(line: str) -> None:
    (error,) = errors(f"%lesson {line}")
    assert "UsageError" in error
    assert not Path("ran").exists()


def test_rerunning_a_lesson_keeps_an_edited_file() -> None:
    errors(LESSON, MANIFEST)
    FILE.write_text("mine")
    assert errors(LESSON, MANIFEST) == []
    assert FILE.read_text() == "mine"


@pytest.mark.parametrize("cell", ["%%manifest a.yaml\nsecond", "%%shell\necho second > a.yaml"])
def test_a_cell_with_new_content_keeps_a_copy_of_an_edited_file(cell: str) -> None:
    errors(LESSON, MANIFEST)
    FILE.write_text("mine")
    assert errors(LESSON, cell) == []
    assert FILE.read_text() == "second\n"
    assert FILE.with_name("a.yaml.bak").read_text() == "mine"


def test_changes_by_the_lessons_own_commands_are_not_edits() -> None:
    assert errors(LESSON, MANIFEST, "%%shell\nsed -i s/first/second/ a.yaml", MANIFEST) == []
    assert {path.name: path.read_text() for path in FILE.parent.iterdir()} == {"a.yaml": "first\n"}


def test_a_new_run_starts_with_only_the_learners_files() -> None:
    errors(LESSON, MANIFEST, "%%manifest app/.dockerignore\n.env", "%%shell\necho line >> log")
    FILE.write_text("edited")
    FILE.with_name("own.yaml").write_text("created")
    FILE.with_name("empty").mkdir()
    assert errors(LESSON, "%%shell\necho line >> log", "%%shell\nls") == []
    assert {path.name for path in FILE.parent.iterdir()} == {"a.yaml", "own.yaml", "empty", "log"}
    assert FILE.read_text() == "edited"
    assert FILE.with_name("log").read_text() == "line\n"


def test_only_opening_a_lesson_leaves_its_files_for_the_terminal() -> None:
    errors(LESSON, MANIFEST)
    assert errors(LESSON) == []
    assert FILE.read_text() == "first\n"


def test_a_file_from_the_learners_own_cell_survives_later_runs() -> None:
    errors(LESSON, "%%manifest notes/own.txt\nmine")
    assert errors(LESSON, MANIFEST, LESSON, MANIFEST) == []
    assert Path("files/demo/pods.previous/notes/own.txt").read_text() == "mine\n"
