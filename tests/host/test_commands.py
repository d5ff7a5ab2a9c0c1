"""Commands and tools keep files that they did not create. For `grade`, see
tests/grading/reports/test_output_folder.py.
"""

import zipfile

import pytest
import yaml

from k8scourse.cli.main import main
from k8scourse.course.working_folder.course_files import copy_course
from k8scourse.host.filenames import is_portable
from k8scourse.host.output import OutputConflictError
from k8scourse.kube.http_server.kubeconfig import KubeconfigFile, kubeconfig
from tests.support.checking.exercises import write_exercise
from tests.support.folders import snapshot, user_file
from tools.build import static_site
from tools.lessons import exercise_notebooks

NAME = "taints/one-replica-per-node"
AUTOGRADER = "course autograder out"
ASSIGN = "course assign out"
SETTINGS = f"title: Test\nassignments: {{out: {{exercises: [{NAME}]}}}}\n"


@pytest.fixture(autouse=True)
def inputs(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    user_file(tmp_path / "course.yaml", SETTINGS)
    user_file(tmp_path / "secret.txt", "s" * 20)
    user_file(tmp_path / "roster.csv", "learner\nada\n")


@pytest.mark.parametrize(
    ("command", "existing", "named"),
    [
        (AUTOGRADER, "autograders/out/gradebook.db", "out: "),
        (AUTOGRADER, "autograders/out", "out: "),
        (AUTOGRADER, "autograders/out.zip", "out.zip: "),
        (ASSIGN, "handouts/out/out.assignment", "out: "),
    ],
)
def test_rejection_names_the_path_and_changes_nothing(tmp_path, capsys, command, existing, named):
    user_file(tmp_path / existing)
    before = snapshot(tmp_path)
    assert main(command.split()) != 0
    assert named in "".join(capsys.readouterr())
    assert snapshot(tmp_path) == before


@pytest.mark.slow
def test_autograder_rerun_keeps_added_files_and_drops_the_old_secret(tmp_path):
    assert main(AUTOGRADER.split()) == 0
    assert (tmp_path / "autograders/out" / "secret.txt").exists()
    notes = user_file(tmp_path / "autograders/out" / "lib" / "notes")
    user_file(tmp_path / "course.yaml", SETTINGS + "roster: false")
    assert main(AUTOGRADER.split()) == 0
    assert notes.read_text() == "mine"
    assert not (tmp_path / "autograders/out" / "secret.txt").exists()
    with zipfile.ZipFile(tmp_path / "autograders/out.zip") as archive:
        assert not {"lib/notes", "secret.txt"} & set(archive.namelist())
        assert archive.getinfo("run_autograder").external_attr >> 16 & 0o111


@pytest.mark.parametrize("learner", ["../x", "/x", "a\\b", "Ada"])
def test_assign_rejects_unsafe_learner_ids(tmp_path, learner):
    user_file(tmp_path / "roster.csv", f"learner\nada\n{learner}\n")
    before = snapshot(tmp_path)
    assert main(ASSIGN.split()) == 2
    assert snapshot(tmp_path) == before


def test_separate_assignment_files_have_portable_names(tmp_path):
    user_file(tmp_path / "roster.csv", "learner\nD:x\nC:..\nnul\nCOM1.x\nada.\n")
    user_file(tmp_path / "course.yaml", SETTINGS.replace("exercises:", "separate_files: true, exercises:"))
    assert main(ASSIGN.split()) == 0
    assert [is_portable(path.name) for path in tmp_path.glob("handouts/out/*.assignment")] == [True] * 5


def test_exercise_build_replaces_only_generated_notebooks(tmp_path):
    folder = write_exercise(tmp_path)
    notebook = user_file(folder / "small.ipynb", '{"metadata": {}}')
    assert main(["task", "build", str(folder)]) == 2
    assert notebook.read_text() == '{"metadata": {}}'
    notebook.unlink()
    assert main(["task", "build", str(folder)]) == 0
    generated = notebook.read_text()
    notebook.write_text(generated + "\n")
    assert main(["task", "build", str(folder)]) == 0
    assert notebook.read_text() == generated


def test_lab_does_not_write_through_links(tmp_path):
    user_file(tmp_path / "course" / "a.txt")
    (tmp_path / "work").mkdir()
    (tmp_path / "work" / "a.txt").symlink_to(tmp_path / "elsewhere")
    assert copy_course(tmp_path / "course", tmp_path / "work").kept == ("a.txt",)
    assert not (tmp_path / "elsewhere").exists()


def test_kubeconfig_with_added_credentials_or_only_comments_is_kept(tmp_path):
    content, path = kubeconfig("https://127.0.0.1:1", b"", "token"), tmp_path / "config"
    KubeconfigFile(path, content)
    KubeconfigFile(path, content)
    for text in ("# notes\n", yaml.safe_dump({**content, "users": [*content["users"], {"name": "production"}]})):
        user_file(path, text)
        with pytest.raises(OutputConflictError):
            KubeconfigFile(path, content)
        assert path.read_text() == text


def test_tools_refuse_a_foreign_folder(tmp_path, capsys):
    before = snapshot(tmp_path)
    assert static_site.main([str(tmp_path)]) == 1
    assert str(tmp_path) in capsys.readouterr().err
    with pytest.raises(SystemExit, match=str(tmp_path)):
        exercise_notebooks.main([str(tmp_path), NAME])
    assert snapshot(tmp_path) == before
