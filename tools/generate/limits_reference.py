"""Writes docs/limits.md, the table of the limits that a user can meet, from the constants that enforce them."""

import re
from importlib import import_module

from k8scourse.publishing.pages import markdown_table
from tools import ROOT

PAGE = ROOT / "docs" / "limits.md"
_OPENING = """\
<!-- Written by `python -m tools.generate.limits_reference`, which takes the figures from the code. -->
# Limits

These limits keep a mistake or a hostile file from using up your time and memory. The simulator also enforces
Kubernetes' own limits, such as the length of a name, which are not listed here.
A **simulation step** is one piece of work by one component. A preview or a command can also make only as many writes
as it has steps. Starting a Pod takes up to 7 steps and 10 writes.
A **copy** is the cluster that you [load from an export](your-own-cluster.md)."""

_ROWS = (
    # What is limited, the limit, and what happens past it. {MODULE.NAME} stands for a constant in the package.
    (
        "A YAML document",
        "{kube.machinery.yaml.MAX_CHARACTERS} characters, {kube.machinery.yaml_composer.MAX_NODES} values, and "
        "{kube.machinery.yaml_composer.MAX_DEPTH} levels",
        "The file is refused",
    ),
    (
        "What YAML aliases repeat",
        "{kube.machinery.yaml_composer.MAX_ALIAS_NODES} values in a document, and "
        "{kube.machinery.yaml_composer.MAX_ALIAS_CHARACTERS} characters in a file",
        "The file is refused",
    ),
    ("A new cluster", "{cluster.config.MAX_NODES} nodes", "The cluster is not created"),
    (
        "One workload",
        "{kube.apiserver.admission.simulator_limit.MAX_PODS} Pods, or "
        "{kube.apiserver.admission.simulator_limit._PODS_PER_NODE} for each node if that is more",
        "The request is refused",
    ),
    (
        "An export",
        "{host.export_files.MAX_BYTES:bytes}, {host.export_files.MAX_FILES} files, and "
        "{cluster.export.reading.MAX_OBJECTS} objects",
        "The export is refused",
    ),
    (
        "The editor's preview",
        "{analysis.manifests.dry_run.MAX_STEPS} simulation steps",
        "The editor says why there is no preview. You can still apply the file",
    ),
    ("A file in the editor", "{session.files.MAX_TEXT_SIZE:bytes}", "The file is available only in the terminal"),
    (
        "One command in a task or the Sandbox",
        "{session.session.MAX_ACTION_STEPS} simulation steps. A copy gets as many again for every "
        "{cluster.control_plane.PODS_PER_WORK_FACTOR} Pods",
        "The command is undone",
    ),
    (
        "A wait in the terminal",
        "{kube.kubectl.waiting._MAX_STEPS} simulation steps. A copy gets as many again for every "
        "{cluster.control_plane.PODS_PER_WORK_FACTOR} Pods",
        "The command stops, and what it has done stays",
    ),
    (
        "All work on a task or in the Sandbox",
        "{session.actions.MAX_ACTIONS} actions, {session.actions.MAX_LOG_LENGTH} characters, and "
        "{session.session.MAX_SESSION_STEPS} simulation steps, which also grow with a copy",
        "Further commands are refused, and your work is kept",
    ),
    (
        "Grading one answer",
        "{grading.execution.workers.CPU_TIMEOUT_SECONDS} seconds of CPU time, which is enough for those steps",
        "The answer is pending",
    ),
    (
        "A shell script or command line",
        "{kube.shell.syntax.MAX_SCRIPT} characters, {kube.shell.limits.MAX_DEPTH} nested calls, "
        "{kube.shell.kernel.MAX_JOBS} background jobs, and {kube.shell.limits.MAX_STEPS} shell steps. A command takes "
        "at least one, and kubectl {kube.terminal.workstation._CLIENT_STEPS} more, or fewer on a large copy",
        "The script stops",
    ),
    (
        "A pipe, file, variable, output or `curl` download in the shell",
        "{kube.shell.limits.MAX_TEXT} characters. In the terminal, it is {cluster.control_plane.CHARACTERS_PER_POD} "
        "for each Pod, or {cluster.export.copy.LISTING_FACTOR} times a copy's objects as JSON, if that is more",
        "The script stops",
    ),
    ("A download by `kubectl`", "{host.workspace.disk.MAX_DOWNLOAD_BYTES:bytes}", "The command fails"),
    (
        "A Helm chart",
        "{kube.helm.chart.MAX_FILES} files, {kube.helm.chart.MAX_BYTES:bytes}, {kube.helm.objects.MAX_OBJECTS} "
        "objects, and {kube.machinery.go_template.MAX_STEPS} template steps",
        "The command fails",
    ),
    (
        "A kustomization",
        "{kube.kustomize.resources.MAX_RESOURCES} objects, and {kube.kustomize.build.MAX_DEPTH} nested bases",
        "The command fails",
    ),
    (
        "A Dockerfile",
        "{kube.images.builder.parser.MAX_LINE_BYTES} bytes in a line, and "
        "{kube.images.builder.variables.MAX_SUBSTITUTED} characters from variables",
        "The build fails",
    ),
    (
        "**Add files** in the Sandbox",
        "{course.sandbox.added_files.MAX_FILES} text files of {course.sandbox.added_files.MAX_FILE_BYTES:bytes} each, "
        "and {course.sandbox.added_files.MAX_TOTAL_BYTES:bytes} in all. A ZIP file can have "
        "{course.sandbox.added_files.MAX_UPLOAD_BYTES:bytes}",
        "The Sandbox says what it has not added",
    ),
    (
        "Your own files in a download of your work",
        "{course.transfer.own_files.MAX_OWN_FILES} files of {course.transfer.own_files.MAX_OWN_FILE_BYTES:bytes} "
        "each, and {course.transfer.own_files.MAX_ARCHIVE_BYTES:bytes} in all",
        "The download names the files that it leaves out",
    ),
    (
        "**Restore my work**",
        "{course.transfer.archive.MAX_FILES} files of {course.transfer.archive.MAX_FILE_BYTES:bytes} each, and "
        "{course.transfer.archive.MAX_TOTAL_BYTES:bytes} in all",
        "The archive is refused",
    ),
    ("An answer cell", "{checking.answers.MAX_ANSWER_LENGTH} characters", "The answer is not checked"),
    ("A roster or a grade sheet", "{grading.classroom.csv_tables.MAX_BYTES:bytes}", "The file is refused"),
    (
        "One learner's part of an assignment file",
        "{tasks.assignment_file.MAX_BYTES:bytes}, and {tasks.assignment_file.MAX_ITEMS} items",
        "The file is refused",
    ),
    (
        "One learner's submission",
        "{grading.submissions.discovery.MAX_ENTRIES} files, {grading.submissions.discovery.MAX_NOTEBOOKS} notebooks, "
        "{grading.submissions.archives.MAX_UNPACKED:bytes} from ZIP files, and "
        "{grading.execution.grader.MAX_ATTEMPTS} attempts at one task",
        "The grader reports what it has not read",
    ),
    (
        "A submitted notebook",
        "{grading.submissions.notebooks.MAX_BYTES:bytes}, and {grading.submissions.notebooks.MAX_CELLS} cells",
        "The grader reports that it has not read the notebook",
    ),
)
_UNITS = ((1024**2, "MiB"), (10**6, "MB"), (1000, "kB"))


def page() -> str:
    """Return the text of the page."""
    rows = [(subject, re.sub(r"\{([\w.]+)(:bytes)?\}", _figure, limit), past) for subject, limit, past in _ROWS]
    return f"{_OPENING}\n\n{markdown_table(('What is limited', 'Limit', 'Past the limit'), rows)}\n"


def _figure(reference: re.Match[str]) -> str:
    module, _, name = reference[1].rpartition(".")
    value = getattr(import_module(f"k8scourse.{module}"), name)
    if not reference[2]:
        return f"{value:,}"
    size, unit = next((size, unit) for size, unit in _UNITS if value % size == 0)
    return f"{value // size} {unit}"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
