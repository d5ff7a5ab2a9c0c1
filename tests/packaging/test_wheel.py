"""The wheel in an empty environment: the course opens from it, with chapters, widgets and field help inside."""

import csv
import json
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest

import start
from k8scourse.content.notebook_files import course_notebooks
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.tasks.exams.model import Exam
from tests.support.exams import EXAMPLE
from tests.support.grading.classes import archive, fill_in
from tests.support.grading.downloads import handed_out
from tests.support.grading.moodle import HEADER

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]  # a wheel is built and installed
ROOT = Path(__file__).resolve().parents[2]
PROBE = """
import json, pathlib, sys
import k8scourse
from k8scourse.kube.kinds.schemas import type_schema
from k8scourse.content.folders import content_dir
home = pathlib.Path(k8scourse.__file__).parent
print(json.dumps({
    "home": str(home),
    "notebooks": str(content_dir("notebooks")),
    "chapters": sorted(path.name for path in content_dir("notebooks").rglob("*.ipynb")),
    "static": sorted(path.name for path in (home / "widgets" / "static").iterdir()),
    "help": type_schema("core/v1.Toleration").fields["effect"].description,
    "heavy": [name for name in ("IPython", "ipywidgets", "jupyterlab") if name in sys.modules],
}))
"""
PACKAGES = (
    "analysis cluster kube.kubectl kube.helm kube.shell kube.terminal session views"
    " tasks checking content course authoring widgets kube.http_server grading.classroom grading.lms"
)
IMPORT_ALL = """
import importlib, pkgutil, sys
for name in sys.argv[1:]:
    package = importlib.import_module("k8scourse." + name)
    for module in pkgutil.walk_packages(package.__path__, package.__name__ + "."):
        importlib.import_module(module.name)
"""


def run(*command: str | Path, cwd: Path) -> str:
    done = subprocess.run([str(part) for part in command], cwd=cwd, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr[-2000:]
    return done.stdout


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("wheel")
    run(sys.executable, "-m", "pip", "wheel", "--quiet", "--no-deps", "--wheel-dir", folder, ROOT, cwd=folder)
    return next(folder.glob("k8scourse-*.whl"))


def create_environment(folder: Path, *requirements: str | Path) -> Path:
    """Install the locked versions into a new environment, and return its Python."""
    run(sys.executable, "-m", "venv", "--without-pip", folder, cwd=folder.parent)
    python = folder / "bin" / "python"
    pip = (sys.executable, "-m", "uv", "pip", "install", "--python", python, "--constraints", ROOT / start.LOCK)
    run(*pip, *requirements, cwd=folder)
    return python


@pytest.fixture(scope="module")
def installed(wheel: Path) -> dict[str, object]:
    python = create_environment(wheel.parent / "env", wheel)
    return json.loads(run(python, "-c", PROBE, cwd=wheel.parent))


def test_chapters_are_inside_the_package(installed: dict[str, object]) -> None:
    expected = sorted(path.name for path in course_notebooks(ROOT / "notebooks"))
    assert installed["chapters"] == expected
    if expected:
        assert str(installed["notebooks"]).startswith(str(installed["home"]))


def test_the_widgets_bundle_is_inside_with_its_licences(installed: dict[str, object]) -> None:
    assert installed["static"] == [
        "THIRD_PARTY.txt",
        "book-inter-latin-wght-normal.woff2",
        "book-jetbrains-mono-latin-wght-normal.woff2",
        "book-source-serif-4-latin-wght-italic.woff2",
        "book-source-serif-4-latin-wght-normal.woff2",
        "book-stills.css",
        "book-stills.js",
        "book.css",
        "book.js",
        "charts.css",
        "charts.js",
        "experiments.css",
        "experiments.js",
        "graphs.css",
        "graphs.js",
        "jupyter",
        "k8scourse.css",
        "k8scourse.js",
        "slides.css",
        "slides.js",
        "sources.sha256",
        "workbench.css",
        "workbench.js",
    ]


def test_field_help_is_inside(installed: dict[str, object]) -> None:
    assert "NoSchedule" in str(installed["help"])


def test_the_core_imports_no_jupyter(installed: dict[str, object]) -> None:
    assert installed["heavy"] == []


@pytest.mark.parametrize(
    ("extras", "options"),
    [("[notebook,grading]", []), ("", ["--no-deps", "--requirements", ROOT / "binder" / "requirements.txt"])],
    ids=["named extras", "Binder"],
)
def test_each_installation_has_what_it_imports(wheel: Path, tmp_path: Path, extras: str, options: list) -> None:
    python = create_environment(tmp_path, *options, f"{wheel}{extras}")
    run(python, "-c", IMPORT_ALL, *PACKAGES.split(), cwd=tmp_path)


def install(wheel: Path, folder: Path) -> Path:
    """Install the wheel in a new environment that borrows only the dependencies, and return its command."""
    run(sys.executable, "-m", "venv", "--without-pip", folder, cwd=wheel.parent)
    pip = (sys.executable, "-m", "pip", "--python", folder / "bin" / "python")
    run(*pip, "install", "--quiet", "--no-deps", "--no-compile", wheel, cwd=folder)
    (next(folder.glob("lib/*/site-packages")) / "dependencies.pth").write_text(sysconfig.get_path("purelib"))
    return folder / "bin" / "k8scourse"


@pytest.mark.long
def test_a_new_course_goes_from_init_to_an_lms_export(wheel: Path, tmp_path: Path) -> None:
    instructor, student = install(wheel, tmp_path / "instructor"), install(wheel, tmp_path / "student")
    course, home = tmp_path / "course", tmp_path / "home"
    run(instructor, "course", "init", course, cwd=tmp_path)
    shutil.copytree(EXAMPLE, course / "exercises/exams/library")
    settings = "{exercises: [deployments, exams], submissions: moodle.zip, worksheet: moodle.csv}"
    (course / "course.yaml").write_text(f"title: Test\nassignments:\n  final: {settings}\n")
    run(instructor, "course", "assign", "final", cwd=course)

    # Ada solves the exercise and all exam tasks except the first. Her notebooks run without the course.
    loaded = load_course(course)
    exercise, exam = loaded.assignments["final"].exercises
    assert isinstance(exam, Exam)
    replicas = variant_for(exercise, "ada", loaded.secret).values["replicas"]
    fixes = [fault.fix for fault in exam.faults(variant_for(exam, "ada", loaded.secret))]
    handed_out("ada", home, "final", course)
    away = course.rename(tmp_path / "away")
    for name, text, feedback in (
        (exercise.id, f"kubectl scale deploy --all --replicas={replicas}", "6 of 6 points; your instructor checks 4"),
        (exam.id, "\n".join(fixes[1:]), f"your instructor checks this answer for {exam.points} points"),
    ):
        fill_in(home / f"{name}.ipynb", text)
        printed = run(student, "task", "check", f"{name}.ipynb", cwd=home)
        assert feedback in printed and "failed" not in printed
    away.rename(course)

    files = {f"Ada Lovelace_101_assignsubmission_file/{path.name}": path.read_bytes() for path in home.rglob("*.ipynb")}
    archive(course / "moodle.zip", files)
    total = exercise.points + exam.points
    (course / "moodle.csv").write_text(
        f'{HEADER}"Participant 101","Ada Lovelace",,ada@example.org,,,{total}.00,Yes,-,-,\n'
    )
    run(instructor, "course", "grade", "final", "--jobs=1", "--give-out-answers", cwd=course)
    (row,) = csv.DictReader((course / "grades/final/moodle-grades.csv").read_text("utf-8-sig").splitlines())
    assert row["Grade"] == str(total - exam.raw["goals"][0]["points"])
