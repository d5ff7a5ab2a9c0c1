"""The examples in the documentation produce the output shown."""

import contextlib
import io
import re
import shlex
from collections.abc import Callable
from functools import cache
from pathlib import Path

import pytest
import yaml

from k8scourse import Cluster, Output
from k8scourse.cli.main import main
from k8scourse.course import Attempt
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from k8scourse.grading.classroom.course import load_course
from tests.support.documents import ROOT, fences

GUIDES = (
    "for-instructors",
    "grading-reference",
    "your-own-course",
    "private-exams",
    "learning-systems",
    "for-learners",
    "first-exercise",
    "architecture",
)
DOCUMENTS = ["README.md", "CONTRIBUTING.md", *(f"docs/{name}.md" for name in GUIDES)]


EXAMPLES = [
    (name, code, shown)
    for name in ("docs/cookbook.md",)
    for code, shown in re.findall(
        r"^```python\n(.*?)^```\n\n```text\n(.*?)^```$", (ROOT / name).read_text(encoding="utf-8"), re.M | re.S
    )
]


@pytest.mark.parametrize(("name", "code", "shown"), EXAMPLES)
def test_examples_print_what_the_documents_say(name: str, code: str, shown: str) -> None:
    said = io.StringIO()
    with contextlib.redirect_stdout(said):
        exec(compile(code, name, "exec"), {})  # our own file
    assert [line.rstrip() for line in said.getvalue().splitlines()] == shown.splitlines()


def replayed(console: str, run: Callable[[str], Output]) -> str:
    """Run the commands of a transcript, and return the new one."""
    transcript = ""
    for command in re.findall(r"^\$ (.*)", console, re.MULTILINE):
        output = run(command)
        transcript += f"$ {command}\n{output.stderr}{output.stdout}"
    return transcript


def test_the_check_in_the_readme_tells_a_right_answer_from_a_wrong_one():
    names = {}
    exec(fences((ROOT / "README.md").read_text(encoding="utf-8"), "python")[1], names)  # our own file
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80", check=True)
    names["the_site_survives_new_pods"](cluster)
    cluster.shell("kubectl set selector service web app=other", check=True)
    with pytest.raises(AssertionError, match="The request failed"):
        names["the_site_survives_new_pods"](cluster)


def test_the_counterexample_in_the_readme_is_the_real_one():
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    *statements, last_line = fences(readme, "python")[2].splitlines()
    names = {}
    exec("\n".join(statements), names)  # our own file
    assert fences(readme, "text") == [f"{eval(last_line, names)!r}\n"]


def test_the_failing_check_that_explains_our_words_shows_the_real_output(tmp_path: Path) -> None:
    [console] = fences((ROOT / "k8scourse/README.md").read_text(encoding="utf-8"), "console")
    task = yaml.safe_load((ROOT / "exercises/network-policies/tasks/protect-the-orders.yaml").read_bytes())
    attempt = Attempt.open("network-policies/protect-the-orders", tmp_path)
    attempt.write("policy.yaml", task["solution"]["files"]["policy.yaml"].replace("6379", "8080"))
    attempt.run("kubectl apply -f policy.yaml")
    assert replayed(console, attempt.run) == console


@pytest.mark.parametrize("index", [0, 1])
def test_the_example_on_a_copy_shows_the_real_output(index: int) -> None:
    console = fences(guide("your-own-cluster"), "console")[index]
    copy = Cluster.from_export(ROOT / "k8scourse/cluster/export/recorded/print-lab.yaml")
    assert replayed(console, sandbox_terminal(copy).run) == console


@pytest.mark.usefixtures("empty_folder")
def test_the_guides_test_fails_only_for_a_node_whose_loss_is_an_outage() -> None:
    [code] = fences(guide("your-own-cluster"), "python")
    Path("cluster.yaml").write_bytes((ROOT / "k8scourse/cluster/export/recorded/print-lab.yaml").read_bytes())
    names: dict = {}
    exec(code, names)  # our own file
    names["test_we_survive_the_loss_of_a_node"]("large-1")
    with pytest.raises(AssertionError, match="printing/archive"):
        names["test_we_survive_the_loss_of_a_node"]("worker-1")


@pytest.mark.usefixtures("empty_folder")
def test_the_guides_test_fails_if_another_workload_reaches_the_database():
    [command] = fences(guide("your-own-cluster"), "sh")
    [code] = fences(guide("your-own-cluster"), "python")
    names = {}
    exec(code, names)  # our own file
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run db --image=redis --port=6379 --expose; kubectl run api --image=nginx")
    cluster.shell(f"kubectl run blog --image=nginx; sleep 30; {command}")
    with pytest.raises(AssertionError):
        names["test_only_the_api_reaches_the_database"]()
    cluster.apply("""
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {run: db}}
  ingress: [{from: [{podSelector: {matchLabels: {run: api}}}]}]
""")
    cluster.shell(command)
    names["test_only_the_api_reaches_the_database"]()


def test_the_guide_and_the_sandbox_export_the_same_kinds() -> None:
    [command] = fences(guide("your-own-cluster"), "sh")
    dialog = (ROOT / "js/src/workbench/cluster-copy.js").read_text(encoding="utf-8")
    assert ",".join(re.findall(r'^  "([a-z,]+)",$', dialog, re.MULTILINE)) == command.split()[2]


def guide(name: str) -> str:
    """Return the text of a guide in docs/."""
    return (ROOT / "docs" / f"{name}.md").read_text(encoding="utf-8")


@pytest.fixture
def empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.usefixtures("empty_folder")
def test_the_example_scenario_passes() -> None:
    scenario = fences((ROOT / "tests/conformance/README.md").read_text(encoding="utf-8"), "yaml")[0]
    Path("mine.yaml").write_text(scenario, encoding="utf-8")
    assert main(["scenario", "run", "mine.yaml"]) == 0


@pytest.mark.usefixtures("empty_folder")
def test_the_example_settings_load_in_a_new_course() -> None:
    settings, written, incidents = fences(guide("grading-reference"), "yaml")
    assert main(["course", "init", "course"]) == 0
    Path("course/course.yaml").write_text(settings, encoding="utf-8")
    used = set(re.findall(r"k8scourse course (?:assign|grade) (\w+)", guide("grading-reference")))
    assert set(load_course(Path("course")).assignments) == used
    Path("course/course.yaml").write_text(written, encoding="utf-8")
    assert load_course(Path("course")).assignments["homework"].questions
    Path("course/course.yaml").write_text(f"title: Course\n{incidents}", encoding="utf-8")
    assert len(load_course(Path("course")).assignments["midterm"].exercises) == 3


@cache
def help_of(*words: str) -> str:
    """What the command line says about a command."""
    said = io.StringIO()
    with contextlib.redirect_stdout(said), pytest.raises(SystemExit) as ended:
        main([*words, "--help"])
    assert ended.value.code == 0
    return said.getvalue()


COMMANDS = [
    (document, line)
    for document in DOCUMENTS
    for block in fences((ROOT / document).read_text(encoding="utf-8"), r"\w*")
    for line in block.splitlines()
    if line.startswith("k8scourse ")
]


@pytest.mark.parametrize(("document", "line"), COMMANDS)
def test_commands_in_documents_exist_with_their_options(document: str, line: str) -> None:
    words = shlex.split(line)[1:]
    known = help_of(words[0])
    if len(words) > 1 and re.search(rf"^    {words[1]}\b", known, re.MULTILINE):
        known = help_of(words[0], words[1])
    for option in [word for word in words if word.startswith("--")]:
        assert option in known


def example_tasks() -> list[dict]:
    """Return the exercise reference's examples. One without a title replaces keys of the last complete one."""
    tasks = []
    complete: dict = {}
    for block in fences(guide("tasks"), "yaml"):
        keys = yaml.safe_load(block)
        if "nodes" in keys:  # The cluster configuration has a test of its own.
            continue
        if "title" in keys:
            complete = keys
        tasks.append(complete | keys)
    return tasks


def test_the_example_cluster_configuration_is_valid() -> None:
    [configuration] = [block for block in fences(guide("tasks"), "yaml") if block.startswith("nodes:")]
    assert Cluster.from_config(yaml.safe_load(configuration)).get("node", "gpu-1")["spec"]["taints"]


@pytest.mark.slow
@pytest.mark.parametrize("task", example_tasks(), ids=lambda task: task["title"])
def test_the_example_tasks_are_valid(task: dict, tmp_path: Path) -> None:
    name = "example/exercise.yaml" if task["type"] == "exercise" else "tasks/example.yaml"
    file = tmp_path / "exercises/apps" / name
    file.parent.mkdir(parents=True)
    file.write_text(yaml.safe_dump(task), encoding="utf-8")
    assert main(["task", "check", "--variants=2", str(file)]) == 0
