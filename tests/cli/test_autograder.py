"""The Gradescope autograder, run as Gradescope runs it but from a temporary folder."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import k8scourse.cli.main
from k8scourse.cli.autograder import write_autograder
from k8scourse.grading.classroom.roster import variant_for
from tests.grading.classes import PLACE_ID, answer, notebook, place, right_pod, write
from tests.grading.execution.test_grader import SECRET


@pytest.mark.slow
def test_the_folder_judges_a_submission_by_itself(tmp_path, root) -> None:
    exercise = place(root)
    (tmp_path / "class.csv").write_text("learner,email\nada,ada@example.org\n", "utf-8")
    (tmp_path / "secret").write_text(SECRET, "utf-8")
    source = tmp_path / "autograder" / "source"
    archive = write_autograder(source, [exercise], tmp_path / "class.csv", tmp_path / "secret")
    assert [path.stat().st_mode & 0o077 for path in (archive, source / "secret.txt", source / "roster.csv")] == [
        0,
        0,
        0,
    ]
    package = source / "lib" / "k8scourse"
    assert (package / "cli" / "main.py").read_bytes() == Path(k8scourse.cli.main.__file__).read_bytes()
    shutil.rmtree(package)
    package.symlink_to(Path(k8scourse.__file__).parent)  # the same, but compiled already
    text = right_pod(exercise, variant_for(exercise, "ada", SECRET).seed)
    write(tmp_path / "autograder" / "submission" / "place.ipynb", notebook(answer(PLACE_ID, text)))
    users = [{"id": 1, "name": "Ada", "email": "Ada@example.org"}]
    write(tmp_path / "autograder" / "submission_metadata.json", {"id": 5, "users": users})
    environment = {**os.environ, "AUTOGRADER": str(tmp_path / "autograder"), "PYTHON": sys.executable}
    subprocess.run([source / "run_autograder"], env=environment, cwd=tmp_path, check=True, timeout=120)
    found = json.loads((tmp_path / "autograder" / "results" / "results.json").read_text("utf-8"))
    assert (found["score"], [test["status"] for test in found["tests"]]) == (3, ["passed", "passed"])
    needed = (source / "requirements.txt").read_text("utf-8")
    assert "yaml" in needed.lower() and "extra" not in needed
    assert subprocess.run(["bash", "-n", source / "setup.sh"], check=False).returncode == 0
