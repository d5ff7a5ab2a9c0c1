"""The commands that look at a chart without a cluster: template, lint and show.

Source: helm/helm, pkg/cmd/{template,lint,show}.go.
"""

import re
from fnmatch import fnmatchcase

from k8scourse.kube.helm.actions import name_and_chart
from k8scourse.kube.helm.chart import Chart, load_directory
from k8scourse.kube.helm.errors import HelmError
from k8scourse.kube.helm.rendering import InvalidYamlError, Rendered, render
from k8scourse.kube.helm.repository import find_chart
from k8scourse.kube.helm.values import user_values
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.yaml import dump_yaml


def template(session: Session) -> None:
    """`helm template`."""
    name, chart = name_and_chart(session, "release-name")
    try:
        rendered = _render(session, chart, name)
    except InvalidYamlError as error:
        if not session.flag("debug"):
            raise HelmError(f"{error.message}\n\nUse --debug flag to render out invalid YAML") from error
        session.terminal.out(error.output)
        raise
    hooks = [] if session.flag("no-hooks") else rendered.hooks
    hooks = [hook for hook in hooks if not (hook.is_test and session.flag("skip-tests"))]
    if not session.flag("show-only"):
        session.terminal.out("".join(map(str, rendered.manifests)).strip() + "\n" + "".join(map(str, hooks)))
    for pattern in session.flag("show-only"):
        shown = [each for each in (*rendered.manifests, *hooks) if fnmatchcase(each.path.partition("/")[2], pattern)]
        if not shown:
            raise HelmError(f"could not find template {pattern} in chart")
        session.terminal.out("".join(map(str, shown)))


def lint(session: Session) -> None:
    """`helm lint`."""
    session.console.notes.append("helm lint checks only that a chart loads and renders. Real Helm has more rules.")
    directories, failed = session.words or ["."], 0
    for directory in directories:
        session.terminal.line(f"==> Linting {directory}")
        try:
            chart = load_directory(session.files.workspace, directory)
            if "icon" not in chart.metadata:
                session.terminal.line("[INFO] Chart.yaml: icon is recommended")
            _render(session, chart, "test-release")
        except HelmError as error:
            problem = re.sub(r"^YAML parse error on [^/]*/(\S*)", r"\1 unable to parse YAML:", error.message)
            session.terminal.line("\n".join(filter(None, (f"[ERROR] {problem}", error.place))))
            failed += 1
        session.terminal.line("")
    summary = f"{len(directories)} chart(s) linted, {failed} chart(s) failed"
    if failed:
        raise HelmError(summary)
    session.terminal.line(summary)


def show_values(session: Session) -> None:
    """`helm show values`."""
    session.terminal.line(find_chart(session, session.words[0]).text("values.yaml"))


def show_chart(session: Session) -> None:
    """`helm show chart`."""
    session.terminal.line(dump_yaml(find_chart(session, session.words[0]).metadata))


def _render(session: Session, chart: Chart, name: str) -> Rendered:
    release = {"Name": name, "Namespace": session.namespace, "Revision": 1, "IsInstall": True, "IsUpgrade": False}
    return render(session, chart, user_values(session), release, online=session.flag("dry-run") == "server")
