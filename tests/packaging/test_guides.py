"""The README and the first guides, pasted block by block, with only what their own commands have installed."""

import json
import re
import shutil
from http.cookiejar import CookieJar
from urllib.request import HTTPCookieProcessor, build_opener

import pytest

import start
from tests.support.documents import ROOT, fences
from tests.support.reader import Reader

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]  # The first test installs the course.

SERVERS = ("make lab", "k8scourse course review")


@pytest.fixture(scope="module")
def clone(tmp_path_factory):
    """The repository with its JavaScript already built. All three pages install the same, so they can share it."""
    folder = tmp_path_factory.mktemp("reader") / "k8scourse"
    ignored = shutil.ignore_patterns("__pycache__", "node_modules")
    for name in ("k8scourse", "tools", "js", "notebooks", "exercises", "tests", "lite", "binder"):
        shutil.copytree(ROOT / name, folder / name, ignore=ignored)
    for file in filter(lambda path: path.is_file() and path.name != ".git", ROOT.iterdir()):
        shutil.copy(file, folder)
    return folder


@pytest.fixture
def reader(clone, tmp_path):
    yield Reader(clone, tmp_path / "home")
    assert json.loads((clone / ".venv" / start.MARKER).read_bytes())["extras"] == ""
    for name in ("my-course", "demo"):
        shutil.rmtree(clone / name, ignore_errors=True)


def page(name):
    return (ROOT / name).read_text("utf-8")


def paste(reader, block):
    """Run each line of a block. A server must show its page, and is then stopped."""
    output = ""
    for line in block.splitlines():
        if not line.startswith(SERVERS):
            output += reader.run(line)
            continue
        with reader.serving(line) as address, build_opener(HTTPCookieProcessor(CookieJar())).open(address) as response:
            assert b"<title>" in response.read()
    return output


@pytest.mark.parametrize(
    "exercises", ["exercises/taints/taint-effects", pytest.param("exercises", marks=pytest.mark.long)]
)
def test_the_readme(reader, exercises):
    readme = page("README.md")
    first, grading = fences(readme, "sh")
    make_lab, make_test = first.splitlines()
    assert make_test.startswith("make test ")  # It is optional, and would install our test tools.
    paste(reader, make_lab)

    activate, validate = re.search(r"After `(.*?)`, `(pytest .*?) exercises`", readme).groups()
    assert re.search(r"\b\d+ passed", reader.run(f"{activate}\n{validate} {exercises}"))
    for block in fences(readme, "python"):
        reader.run("python -", block)
    shell, question = re.search(r"In `(k8scourse shell .*?)`, our sample, `(.*?)`", readme).groups()
    assert "printing/archive" in reader.run(f"! {shell}", f"{question}\n")  # An outage is a failure.

    assert "18 of 18" in paste(reader, grading)


def test_your_first_exercise(reader):
    guide = page("docs/first-exercise.md")
    for sentence, language, block in re.findall(r"^([^\n]+)\n\n```(\w+)\n(.*?)^```$", guide, re.MULTILINE | re.DOTALL):
        if file := re.search(r" as `(\S+)`:$", sentence):
            (reader.folder / file[1]).write_text(block, "utf-8")
        elif language == "sh":
            output = paste(reader, block)
        else:
            assert block in output
    assert "publish-web" in (reader.folder / "grades/homework/reports/ada.html").read_text("utf-8")
    build, validate = re.search(r"Run `(k8scourse task build .*?)`, and then `(pytest .*?)`", guide).groups()
    assert re.search(r"\b\d+ passed", reader.run(f"{build}\n{validate}"))


@pytest.mark.parametrize("with_slides", [False, pytest.param(True, marks=pytest.mark.long)])
def test_teaching_a_class(reader, with_slides):
    for block in fences(page("docs/for-instructors.md"), "sh"):
        if "course grade" in block:
            reader.run("mkdir -p submissions/homework")
        if with_slides or "course slides" not in block:
            paste(reader, block)
    assert (reader.folder / "handouts/homework/homework.assignment").is_file()
    assert (reader.folder / "grades/homework/final-grades.csv").is_file()
    assert any(reader.folder.glob("slides/*.html")) == with_slides


def test_our_pytest_settings_do_not_reach_a_readers_own_tests(reader):
    paste(reader, fences(page("docs/for-instructors.md"), "sh")[0])
    (reader.folder / "helper.py").write_text("import warnings\nwarnings.warn('old', DeprecationWarning)\n")
    (reader.folder / "test_mine.py").write_text("import helper, pytest\n@pytest.mark.slow\ndef test_mine(): pass\n")
    assert "1 passed" in reader.run("pytest")
