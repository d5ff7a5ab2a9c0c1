"""The chart repository that comes with the simulator, and the commands that manage and search repositories."""

from collections.abc import Iterator
from functools import cache
from typing import Any

import yaml

from k8scourse.kube.helm.chart import Chart, from_files, load_directory, package_files
from k8scourse.kube.helm.errors import HelmError
from k8scourse.kube.helm.functions import semver_compare
from k8scourse.kube.helm.output import print_rows
from k8scourse.kube.kubectl.errors import NotSimulatedError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.yaml import dump_yaml

URL = "https://charts.k8scourse.example"
_HINT = f"The simulator has one chart repository. Add it with: helm repo add course {URL}"
_OLDER_VERSIONS = {"cache": {}, "website": {"1.1.0": "1.28", "1.0.0": "1.27"}}
"""The charts, with the appVersion of each older version. All versions share the files in the chart's directory."""


@cache
def _index() -> dict[str, list[dict[str, Any]]]:
    """Return the Chart.yaml of each version of each chart, newest first."""
    index: dict[str, list[dict[str, Any]]] = {}
    for name, older in _OLDER_VERSIONS.items():
        latest = yaml.safe_load(package_files("charts", name)["Chart.yaml"])
        index[name] = [latest, *({**latest, "version": version, "appVersion": app} for version, app in older.items())]
    return index


def _note_alternative(session: Session, reference: str) -> None:
    session.console.notes.append(session.files.surroundings.instead_of_project(reference) or _HINT)


def find_chart(session: Session, reference: str) -> Chart:
    """Load a directory, or a chart such as `course/website` in the version that --version selects."""
    workspace = session.files.workspace
    if workspace.kind(reference):
        return load_directory(workspace, reference)
    if reference.startswith((".", "/")):
        raise HelmError(f"path {go_quote(reference)} not found")
    if "://" in reference:
        _note_alternative(session, reference)
        raise NotSimulatedError("installing a chart from a URL or a registry")
    repository, _, name = reference.partition("/")
    if not name:
        raise HelmError(f"non-absolute URLs should be in form of repo_name/path_to_chart, got: {reference}")
    if repository not in session.config.chart_repositories:
        _note_alternative(session, reference)
        raise HelmError(f"repo {repository} not found")
    constraint = session.flag("version") or ""
    if metadata := next(_versions(name, constraint), None):
        return from_files({**package_files("charts", name), "Chart.yaml": dump_yaml(metadata).encode()}, name)
    reason = f"no chart version found for {name}-{constraint}" if name in _index() else "no chart name found"
    raise HelmError(
        f"chart {go_quote(name)} matching {constraint} not found in {repository} index. "
        f"(try 'helm repo update'): {reason}"
    )


def satisfies(version: str, constraint: str) -> bool:
    """Return whether a version meets a constraint such as `^1.2`. Raises HelmError."""
    try:
        return not constraint or semver_compare(constraint, version)
    except ValueError as error:
        raise HelmError(f"improper constraint: {go_quote(constraint)}") from error


def _versions(name: str, constraint: str) -> Iterator[dict[str, Any]]:
    return (metadata for metadata in _index().get(name, []) if satisfies(metadata["version"], constraint))


def add(session: Session) -> None:
    """`helm repo add`."""
    name, url = session.words
    if url.rstrip("/") != URL:
        _note_alternative(session, url)
        raise NotSimulatedError("a remote chart repository")
    if "/" in name:
        raise HelmError(f"repository name ({name}) contains '/', please specify a different name without '/'")
    if name in session.config.chart_repositories:
        session.terminal.line(f"{go_quote(name)} already exists with the same configuration, skipping")
        return
    session.config.chart_repositories += (name,)
    session.terminal.line(f"{go_quote(name)} has been added to your repositories")


def remove(session: Session) -> None:
    """`helm repo remove`."""
    for name in session.words:
        names = _configured(session, "no repositories configured")
        if name not in names:
            raise HelmError(f"no repo named {go_quote(name)} found")
        session.config.chart_repositories = tuple(other for other in names if other != name)
        session.terminal.line(f"{go_quote(name)} has been removed from your repositories")


def list_repositories(session: Session) -> None:
    """`helm repo list`."""
    rows = [{"name": name, "url": URL} for name in session.config.chart_repositories]
    if rows or session.flag("output") != "table":
        print_rows(session, ("NAME", "URL"), rows)
    else:
        session.terminal.err("no repositories to show\n")


def update(session: Session) -> None:
    """`helm repo update`."""
    names = _configured(session, "no repositories found. You must add one before updating")
    if unknown := [name for name in session.words if name not in names]:
        raise HelmError(f"no repositories found matching '{unknown[0]}'.  Nothing will be updated")
    session.terminal.line("Hang tight while we grab the latest from your chart repositories...")
    for name in session.words or names:
        session.terminal.line(f"...Successfully got an update from the {go_quote(name)} chart repository")
    session.terminal.line("Update Complete. ⎈Happy Helming!⎈")


def search(session: Session) -> None:
    """`helm search repo`."""
    keyword = " ".join(session.words).lower()
    rows = [
        {
            "name": f"{repository}/{name}",
            "version": metadata["version"],
            "app_version": metadata["appVersion"],
            "description": metadata["description"],
        }
        for repository in sorted(_configured(session, "no repositories configured"))
        for name in _index()
        for metadata in list(_versions(name, session.flag("version")))[: None if session.flag("versions") else 1]
        if keyword in f"{repository}/{name} {metadata['description']}".lower()
    ]
    if rows or session.flag("output") != "table":
        print_rows(session, ("NAME", "CHART VERSION", "APP VERSION", "DESCRIPTION"), rows)
    else:
        session.terminal.line("No results found")


def _configured(session: Session, problem: str) -> tuple[str, ...]:
    if not session.config.chart_repositories:
        session.console.notes.append(_HINT)
        raise HelmError(problem)
    return session.config.chart_repositories
