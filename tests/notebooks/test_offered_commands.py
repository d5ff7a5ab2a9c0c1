"""The commands that a page or a message offers work. They are found by searching, so a new one needs no test."""

import re
from contextlib import chdir
from pathlib import Path
from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.content.notebook_files import course_notebooks
from k8scourse.course.attempts.course_command import USAGE
from k8scourse.course.sandbox.saved_sandbox import open_sandbox, sandbox_session
from k8scourse.views import course_program
from tests.support.offered_commands import ROOT, cells, inline_commands, offered_commands, shell_blocks
from tools.parity.transfer import run_python

LESSONS = [path for path in course_notebooks(ROOT / "notebooks") if "%lesson" in path.read_text("utf-8")]
EXAMPLE = """kubectl apply -f app.yaml
kubectl run web --image=nginx --port=80 --expose
kubectl create namespace web
helm repo add course https://charts.k8scourse.example
sleep 60"""
"""The objects that stand in for a placeholder."""
PLACEHOLDER = re.compile(r"\{[a-z_0-9\[\]]*(?::\w+)?\}|\$\([\w.-]+\)|(?<![\w$-])[A-Z][A-Z_]*(?![\w])")
EXAMPLE_VALUES = {
    "CHART": "course/website",
    "COMMAND": "date",
    "EFFECT": "NoSchedule",
    "FIELD": "spec",
    "FILE": "app.yaml",
    "NODE": "n2",
    "VERB": "get",
    "{reference}": "pod/web",
    **dict.fromkeys(("KIND", "RESOURCE", "TYPE"), "pod"),
    **dict.fromkeys(("N", "PORT", "REVISION"), "1"),
}
IS_PATTERN = re.compile(r"^\w+ (\w+ )?(\{\}|\$\(|COMMAND)| \*$| -o \{\}")
"""A command whose verb or kind is computed, or that stands for several."""
MALFORMED = re.compile(r"unknown (command|flag|shorthand)|doesn't have a resource type|invalid argument|must be one of")
"""How kubectl and Helm reject a command whatever objects and files there are."""
NOT_OFFERED = {
    "course assign": "It is a subcommand of k8scourse, for instructors.",
    "helm repo add NAME URL": "The page is about real clusters.",
    "helm repo add kedacore https://kedacore.github.io/charts": "The page is about real clusters.",
    "kubectl apply edit-last-applied": "The lesson says that it is for a real cluster.",
    "kubectl explain etcdcluster.spec": "Its task defines that kind.",
    "kubectl who-can": "The lesson presents it as a plugin.",
}
"""The commands that a text names although they do not work in the Sandbox, each with the reason."""
NOT_FOR_ITS_LESSON = {
    "kubectl create configmap settings --from-file=app.conf": "It is an example with a file of the reader's own.",
    "kubectl edit deployment web": "It is for the task that follows.",
    "kubectl top pods": "A table lists the permissions that it needs.",
}


def filled_in(command: str) -> str:
    """Return a command with example values for its placeholders, and with its optional parts."""
    command = re.sub(r"(?<= )\[(-[^\]]*)\]", r"\1", command).replace(" ...", "").replace(" …", "")
    return PLACEHOLDER.sub(lambda match: EXAMPLE_VALUES.get(match[0], "web"), command)


def only_names_a_command(command: str) -> bool:
    """Return whether a text is like `kubectl rollout undo` or `kubectl replace --force`, which nobody types so."""
    return bool(
        re.fullmatch(
            r"\w+( (rollout|set|auth|create secret|create|config|apply|repo|get|show))?( [a-z-]+)( -\S+)*", command
        )
    )


def problem_of(command: str, cluster: Cluster) -> str:
    """Return why a command would fail even with the objects and files of its own page, or ""."""
    if command.startswith("course "):
        _, verb, *words = command.split()
        usage = f"{USAGE}\n{course_program.USAGE}"
        is_known = f"course {verb} " in usage
        return "" if is_known and all(word in usage for word in words if word[0] == "-") else "not in the usage"
    output = cluster.fork().shell(filled_in(command))
    return output.stderr if output.missing or MALFORMED.search(output.stderr) else ""


@pytest.mark.slow
def test_every_command_in_a_page_or_a_message_is_understood() -> None:
    cluster = sandbox_session([]).cluster
    cluster.install("velero")
    cluster.shell(EXAMPLE, check=True)
    offered = offered_commands()
    assert {"course status", "kubectl drain n2 --ignore-daemonsets", "kubectl get nodes -o wide"} <= offered.keys()
    problems = {}
    for command, path in offered.items():
        if not IS_PATTERN.search(command) and (problem := problem_of(command, cluster)):
            problems[command] = f"{path}: {problem}"
    assert {command: problems[command] for command in problems.keys() - NOT_OFFERED.keys()} == {}
    assert NOT_OFFERED.keys() <= problems.keys()


@pytest.mark.slow
def test_the_commands_on_the_sandboxs_page_succeed_in_order(tmp_path: Path) -> None:
    sandbox = open_sandbox(tmp_path)
    sandbox.run("kubectl apply -f app.yaml; sleep 10")
    sandbox.write("my-project/Dockerfile", "FROM nginx:1.27\n")
    sandbox.write("my-project/k8s/app.yaml", sandbox.cluster.workspace.read_text("app.yaml"))
    page = "".join(text for is_markdown, text in cells(ROOT / "notebooks" / "sandbox.ipynb") if is_markdown)
    lines = [line for script in shell_blocks(page) for line in script.splitlines()]
    for command in (*lines, *filter(is_complete, inline_commands(page))):
        output = sandbox.run(command)
        assert output.ok, f"{command}\n{output}"


def is_complete(command: str) -> bool:
    """Return whether a learner could type a command as it stands."""
    return not only_names_a_command(command) and filled_in(command) == command


@pytest.mark.long
@pytest.mark.parametrize("lesson", LESSONS, ids=lambda path: f"{path.parent.name}/{path.stem}")
def test_a_complete_command_in_a_lessons_prose_succeeds_in_that_lesson(lesson: Path, tmp_path: Path) -> None:
    """A sentence may be about the cell before it or the one after it."""
    variables: dict[str, Any] = {}
    failing: dict[str, str] = {}

    def try_out(commands: list[str]) -> dict[str, str]:
        outputs = {command: variables["cluster"].fork().shell(command) for command in commands}
        return {command: output.stderr for command, output in outputs.items() if output.stderr and not output.ok}

    with chdir(tmp_path):
        for is_markdown, source in cells(lesson):
            magic, _, body = source.partition("\n")
            if is_markdown:
                commands = [command for command in inline_commands(source) if is_complete(command)]
                commands = [command for command in commands if not command.startswith("course ")]
                failing |= try_out(commands) if "cluster" in variables else dict.fromkeys(commands, "")
            elif magic.startswith("%%manifest"):
                path = magic.split()[1]
                variables["cluster"].shell(f"mkdir -p {Path(path).parent}; cat > {path}", body)
            elif magic.startswith("%%shell"):
                variables["cluster"].shell(body)
            elif not magic.startswith("%%"):
                run_python(source, variables)
            if not is_markdown and "cluster" in variables:
                failing = try_out(list(failing))
    assert {
        command: error for command, error in failing.items() if command not in NOT_OFFERED | NOT_FOR_ITS_LESSON
    } == {}
