"""The commands that show releases: list, history, status and get.

Source: helm/helm, pkg/cmd/{list,history,status,get_values}.go.
"""

from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

from k8scourse.kube.helm import objects, releases
from k8scourse.kube.helm.errors import HelmError
from k8scourse.kube.helm.output import print_data, print_rows
from k8scourse.kube.helm.releases import Release
from k8scourse.kube.helm.values import coalesce
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.printers.tables import TableOptions, TablePrinter
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.machinery import labels
from k8scourse.kube.machinery.timestamps import format_time

_STATUS_FLAGS = ("deployed", "failed", "pending", "uninstalled")


def list_releases(session: Session) -> None:
    """`helm list`."""
    found = releases.find_all(session, "" if session.flag("all-namespaces") else session.namespace)
    latest = {(release.name, release.namespace): release for release in found}.values()
    statuses = tuple(filter(session.flag, _STATUS_FLAGS)) or ""
    shown = [release for release in latest if release.status.startswith(statuses)]
    if session.flag("short") and session.flag("output") == "table":
        session.terminal.out("".join(f"{release.name}\n" for release in shown))
    elif session.flag("short"):
        print_data(session, [release.name for release in shown])
    else:
        rows = [
            {
                "name": release.name,
                "namespace": release.namespace,
                "revision": str(release.revision),
                "updated": f"{_time(release):%Y-%m-%d %H:%M:%S} +0000 UTC",
                **_summary(release),
            }
            for release in shown
        ]
        print_rows(session, ("NAME", "NAMESPACE", "REVISION", "UPDATED", "STATUS", "CHART", "APP VERSION"), rows)


def history(session: Session) -> None:
    """`helm history`."""
    is_table = session.flag("output") == "table"
    rows = [
        {
            "revision": release.revision,
            "updated": _time(release).ctime() if is_table else format_time(release.last_deployed),
            **_summary(release),
            "description": release.description,
        }
        for release in releases.history(session, session.words[0])[-session.flag("max") :]
    ]
    print_rows(session, ("REVISION", "UPDATED", "STATUS", "CHART", "APP VERSION", "DESCRIPTION"), rows)


def status(session: Session) -> None:
    """`helm status`."""
    release = _selected(session)
    print_release(session, release, "".join(_resource_tables(session, release)))


def get_values(session: Session) -> None:
    """`helm get values`."""
    release = _selected(session)
    if session.flag("output") == "table":
        session.terminal.line("COMPUTED VALUES:" if session.flag("all") else "USER-SUPPLIED VALUES:")
    values = coalesce(release.chart["values"], release.config) if session.flag("all") else release.config or None
    print_data(session, values)


def get_manifest(session: Session) -> None:
    """`helm get manifest`."""
    session.terminal.line(_selected(session).manifest)


def get_notes(session: Session) -> None:
    """`helm get notes`."""
    if notes := _selected(session).notes:
        session.terminal.line(f"NOTES:\n{notes}")


def print_release(session: Session, release: Release, resources: str = "") -> None:
    """Print the summary that follows an installation or upgrade."""
    if session.flag("output") != "table":
        print_data(session, release.to_json())
        return
    line = session.terminal.line
    line(f"NAME: {release.name}")
    line(f"LAST DEPLOYED: {_time(release).ctime()}")
    line(f"NAMESPACE: {release.namespace}")
    line(f"STATUS: {release.status}")
    line(f"REVISION: {release.revision}")
    line(f"DESCRIPTION: {release.description}")
    if resources:
        line(f"RESOURCES:\n{resources}")
    if not any("test" in hook["events"] for hook in release.hooks):
        line("TEST SUITE: None")
    if session.flag("debug"):
        computed = coalesce(release.chart["values"], release.config)
        for title, values in (("USER-SUPPLIED", release.config), ("COMPUTED", computed)):
            line(f"{title} VALUES:")
            print_data(session, values)
            line("")
    if session.flag("debug") or release.description == "Dry run complete":
        line("HOOKS:")
        for hook in release.hooks:
            line(f"---\n# Source: {hook.get('path')}\n{hook.get('manifest')}")
        line(f"MANIFEST:\n{release.manifest}")
    if release.notes and not session.flag("hide-notes"):
        line(f"NOTES:\n{release.notes.strip()}")


def _selected(session: Session) -> Release:
    revision = session.flag("revision")
    matching = [each for each in releases.history(session, session.words[0]) if revision in (0, each.revision)]
    if not matching:
        raise HelmError("release: not found")
    return matching[-1]


def _time(release: Release) -> datetime:
    return datetime.fromtimestamp(release.last_deployed // SECOND, UTC)


def _summary(release: Release) -> dict[str, str]:
    metadata = release.chart["metadata"]
    chart = f"{metadata.get('name')}-{metadata.get('version')}"
    return {"status": release.status, "chart": chart, "app_version": metadata.get("appVersion", "")}


def _resource_tables(session: Session, release: Release) -> Iterator[str]:
    """Yield a table for each kind of the release, and one of the Pods of its workloads."""
    tables: dict[str, list[Any]] = {}
    for info in objects.build(session, release.manifest):
        if (obj := objects.live(session, info)) is None:
            continue
        resource = info.resource
        table = session.api.get(resource, info.namespace, info.name, table=True)
        tables.setdefault(f"{resource.version}/{resource.kind}", []).append(table)
        if resource.group in ("apps", "batch") and (selector := obj.get("spec", {}).get("selector")):
            query = labels.format_selector(selector)
            pods = session.api.list(session.resource_of("v1", "Pod"), info.namespace, table=True, labelSelector=query)
            tables.setdefault("v1/Pod(related)", []).append(pods)
    for title, group in tables.items():
        printer = TablePrinter(TableOptions())
        yield f"==> {title}\n{tabwriter.table(''.join(map(printer.print, group)))}\n"
