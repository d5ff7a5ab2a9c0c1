"""The commands that change a release: install, upgrade, rollback and uninstall.

Source: helm/helm, pkg/action/{install,upgrade,rollback,uninstall}.go.
"""

import posixpath
import re
from base64 import b64encode
from dataclasses import replace
from typing import Any

from k8scourse.kube.helm import objects, readiness, releases
from k8scourse.kube.helm.chart import Chart
from k8scourse.kube.helm.errors import Failure, HelmError, wrap, wrapped
from k8scourse.kube.helm.releases import Release
from k8scourse.kube.helm.rendering import install_rank, render
from k8scourse.kube.helm.reports import print_release
from k8scourse.kube.helm.repository import find_chart
from k8scourse.kube.helm.values import Values, coalesce, merge, user_values
from k8scourse.kube.kubectl.errors import NotSimulatedError
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.machinery.go_format import go_quote

MAX_NAME_LENGTH = 53
_NAME = r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"


def name_and_chart(session: Session, default: str = "") -> tuple[str, Chart]:
    """Return the release name and the chart of `install` or `template`. Raises HelmError."""
    *names, reference = session.words
    if len(names) > 1:
        raise HelmError(f"expected at most two arguments, unexpected arguments: {', '.join(session.words[2:])}")
    if names and session.flag("generate-name"):
        raise HelmError("cannot set --generate-name and also specify a name")
    if session.flag("generate-name"):
        base = posixpath.basename(reference.rstrip("/")).partition(".")[0]
        default = f"{base or 'chart'}-{session.clock.now // SECOND}"
    if not (name := names[0] if names else default):
        raise HelmError("must either provide a name or specify --generate-name")
    chart = find_chart(session, reference)
    if len(name) > MAX_NAME_LENGTH or not re.fullmatch(_NAME, name):
        raise HelmError(
            f"release name check failed: release name {go_quote(name)}: invalid release name, must match regex {_NAME} "
            f"and the length must not be longer than {MAX_NAME_LENGTH}"
        )
    return name, chart


def install(session: Session) -> None:
    """`helm install`."""
    with wrapped("INSTALLATION FAILED"):
        print_release(session, _install(session, *name_and_chart(session)))


def upgrade(session: Session) -> None:
    """`helm upgrade`."""
    name, reference = session.words
    history = releases.find_all(session, session.namespace, name)
    if session.flag("install") and (not history or history[-1].status == "uninstalled"):
        if session.flag("output") == "table":
            session.terminal.line(f"Release {go_quote(name)} does not exist. Installing it now.")
        print_release(session, _install(session, *name_and_chart(session)))
        return
    chart, values = find_chart(session, reference), user_values(session)
    with wrapped("UPGRADE FAILED"):
        release = _upgrade(session, name, history, chart, values)
    if session.flag("output") == "table":
        session.terminal.line(f"Release {go_quote(name)} has been upgraded. Happy Helming!")
    print_release(session, release)


def rollback(session: Session) -> None:
    """`helm rollback`."""
    name, revision = (*session.words, "0")[:2]
    if not re.fullmatch("[0-9]{1,9}", revision):
        raise HelmError(
            f"could not convert revision to a number: strconv.Atoi: parsing {go_quote(revision)}: invalid syntax"
        )
    _roll_back(session, releases.history(session, name), int(revision))
    session.terminal.line("Rollback was a success! Happy Helming!")


def uninstall(session: Session) -> None:
    """`helm uninstall`."""
    for name in session.words:
        history = releases.find_all(session, session.namespace, name)
        if not (history or session.flag("ignore-not-found")):
            raise HelmError(f"uninstall: Release not loaded: {name}: release: not found")
        if history and not _is_dry_run(session) and (kept := _uninstall(session, history)):
            lines = "".join(f"[{info.resource.kind}] {info.name}\n" for info in kept)
            session.terminal.line(f"These resources were kept due to the resource policy:\n{lines}")
        session.terminal.line(f"release {go_quote(name)} uninstalled")


def _is_dry_run(session: Session) -> bool:
    return session.flag("dry-run") not in ("none", "false")


def _install(session: Session, name: str, chart: Chart) -> Release:
    values = user_values(session)
    history = [] if _is_dry_run(session) else releases.find_all(session, session.namespace, name)
    may_replace = session.flag("replace") or session.flag("install")
    if history and not (may_replace and history[-1].status in ("uninstalled", "failed")):
        raise HelmError("release name check failed: cannot reuse a name that is still in use")
    if any(path.startswith("crds/") for path in chart.content) and not session.flag("skip-crds"):
        raise NotSimulatedError("installing a chart's crds directory (apply it with kubectl and use --skip-crds)")
    release = _new_release(session, name, chart, values, None, history[-1].revision + 1 if history else 1)
    with wrapped("unable to build kubernetes objects from release manifest"):
        infos = objects.build(session, release.manifest, release)
    with wrapped("unable to continue with install"):
        objects.check_ownership(session, infos, release)
    if _is_dry_run(session):
        return replace(release, description="Dry run complete")
    _reject_hooks(session, release, "install")
    namespaces = session.resource_of("v1", "Namespace")
    if session.flag("create-namespace") and not session.api.find(namespaces, "", release.namespace):
        metadata = {"name": release.namespace, "labels": {"name": release.namespace}}
        session.api.create(namespaces, "", {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
    if history and history[-1].status == "uninstalled":
        releases.update(session, history[-1], "superseded", "superseded by new release")
    releases.create(session, release)
    try:
        _deploy(session, release, [], infos)
    except Failure as error:
        releases.update(session, release, "failed", f"Release {go_quote(name)} failed: {error.message}")
        if not readiness.rolls_back(session):
            raise
        _uninstall(session, [*history, release])
        prefix = f"release {name} failed, and has been uninstalled due to rollback-on-failure being set"
        raise wrap(prefix, error) from error
    releases.update(session, release, "deployed", session.flag("description") or "Install complete")
    return release


def _upgrade(session: Session, name: str, history: list[Release], chart: Chart, values: Values) -> Release:
    if history and history[-1].status.startswith("pending"):
        raise HelmError("another operation (install/upgrade/rollback) is in progress")
    deployed = [release for release in history if release.status == "deployed"]
    if not (deployed or (history and history[-1].status in ("failed", "superseded"))):
        raise HelmError(f"{go_quote(name)} has no deployed releases")
    current = (deployed or history)[-1]
    chart, values = _reuse_values(session, current, chart, values)
    release = _new_release(session, name, chart, values, current, history[-1].revision + 1)
    with wrapped("unable to build kubernetes objects from current release manifest"):
        old = objects.build(session, current.manifest, current)
    with wrapped("unable to build kubernetes objects from new release manifest"):
        new = objects.build(session, release.manifest, release)
    known = set(map(objects.identity, old))
    with wrapped("unable to continue with update"):
        objects.check_ownership(session, [info for info in new if objects.identity(info) not in known], release)
    if _is_dry_run(session):
        return replace(release, description="Dry run complete")
    _reject_hooks(session, release, "upgrade")
    _record(session, history, release)
    try:
        _deploy(session, release, old, new)
    except Failure as error:
        releases.update(session, release, "failed", f"Upgrade {go_quote(name)} failed: {error.message}")
        if not readiness.rolls_back(session):
            raise
        raise wrap(_undo_upgrade(session, name, error.message), error) from error
    releases.update(session, current, "superseded")
    releases.update(session, release, "deployed", session.flag("description") or "Upgrade complete")
    return release


def _reuse_values(session: Session, current: Release, chart: Chart, values: Values) -> tuple[Chart, Values]:
    """Without a flag, the old values are kept only if no new ones are given."""
    if session.flag("reset-values"):
        return chart, values
    if session.flag("reuse-values"):
        # The old chart's defaults count as old values, so the new chart's defaults are ignored.
        chart = replace(chart, values=coalesce(current.chart["values"], current.config))
    if session.flag("reuse-values") or session.flag("reset-then-reuse-values"):
        return chart, merge(current.config, values)
    return chart, values or current.config


def _undo_upgrade(session: Session, name: str, problem: str) -> str:
    """Roll back to the last successful revision, and return the first part of the error message."""
    history = releases.history(session, name)
    successful = [release for release in history if release.status in ("deployed", "superseded")]
    if not successful:
        return "unable to find a previously successful release when attempting to rollback. original upgrade error"
    with wrapped(f"an error occurred while rolling back the release. original upgrade error: {problem}"):
        _roll_back(session, history, successful[-1].revision)
    return f"release {name} failed, and has been rolled back due to rollback-on-failure being set"


def _roll_back(session: Session, history: list[Release], revision: int) -> None:
    current = history[-1]
    revision = revision or current.revision - 1
    if (target := next((release for release in history if release.revision == revision), None)) is None:
        raise HelmError(f"release has no {revision} version")
    if _is_dry_run(session):
        return
    release = replace(
        target,
        revision=current.revision + 1,
        last_deployed=session.clock.now,
        status="pending-rollback",
        description=f"Rollback to {revision}",
        is_server_side=_is_server_side(session, target),
    )
    old, new = objects.build(session, current.manifest, current), objects.build(session, release.manifest, release)
    _reject_hooks(session, release, "rollback")
    history = _record(session, history, release)
    try:
        objects.synchronize(session, old, new, server_side=release.is_server_side)
    except Failure as error:
        releases.update(session, current, "superseded")
        releases.update(session, release, "failed", f"Rollback {go_quote(release.name)} failed: {error.message}")
        raise
    try:
        if readiness.should_wait(session):
            readiness.wait_until_ready(session, new)
    except Failure as error:
        releases.update(session, release, "failed", f"Release {go_quote(release.name)} failed: {error.message}")
        raise wrap(f"release {release.name} failed", error) from error
    _supersede(session, history)
    releases.update(session, release, "deployed")


def _uninstall(session: Session, history: list[Release]) -> list[Info]:
    """Delete a release, and return the objects that their resource policy has kept."""
    release, infos = history[-1], list[Info]()
    keeps_history = session.flag("keep-history")
    if release.status != "uninstalled":
        _reject_hooks(session, release, "delete")
        infos = objects.build(session, release.manifest)
        releases.update(session, release, "uninstalling", "Deletion in progress (or silently failed)")
    elif keeps_history:
        raise HelmError(f"the release named {go_quote(release.name)} is already deleted")
    deleted = [info for info in infos if not objects.is_kept(info)]
    with wrapped(f"failed to delete release: {release.name}"):
        for info in sorted(deleted, key=lambda info: install_rank(info.resource.kind), reverse=True):
            objects.delete(session, info)
    if keeps_history:
        _supersede(session, history)
        releases.update(session, release, "uninstalled", "Uninstallation complete")
    else:
        with wrapped("uninstall: Failed to purge the release"):
            # Deleting the release's own namespace has also deleted its records.
            for stored in releases.find_all(session, release.namespace, release.name):
                releases.delete(session, stored)
    if readiness.should_wait(session):
        with wrapped("uninstallation completed with 1 error(s)"):
            readiness.wait_until_gone(session, deleted)
    return [info for info in infos if objects.is_kept(info)]


def _new_release(
    session: Session, name: str, chart: Chart, values: Values, current: Release | None, revision: int
) -> Release:
    """Render the next revision. *current* is None for an installation."""
    identity = {"Name": name, "Namespace": session.namespace, "Revision": revision}
    context = {**identity, "IsInstall": current is None, "IsUpgrade": current is not None}
    rendered = render(session, chart, values, context, online=True)
    now = session.clock.now
    return Release(
        name=name,
        namespace=session.namespace,
        revision=revision,
        chart=_stored_chart(chart),
        config=values,
        manifest="".join(map(str, rendered.manifests)),
        first_deployed=current.first_deployed if current else now,
        last_deployed=now,
        status="pending-upgrade" if current else "pending-install",
        description="Preparing upgrade" if current else "Initial install underway",
        notes=rendered.notes,
        hooks=[
            {"name": hook.name, "kind": hook.kind, "path": hook.path, "manifest": hook.text, "events": [*hook.events]}
            for hook in rendered.hooks
        ],
        is_server_side=_is_server_side(session, current),
    )


def _stored_chart(chart: Chart) -> dict[str, Any]:
    def entries(files: dict[str, bytes]) -> list[dict[str, str]]:
        return [{"name": path, "data": b64encode(data).decode()} for path, data in files.items()]

    parts = {"templates": entries(chart.templates), "files": entries(chart.files)}
    return {"metadata": chart.metadata, "values": chart.values, **parts}


def _is_server_side(session: Session, previous: Release | None) -> bool:
    if session.flag("server-side") == "auto":
        return previous is None or previous.is_server_side
    return session.flag("server-side") == "true"


def _reject_hooks(session: Session, release: Release, action: str) -> None:
    for hook in [] if session.flag("no-hooks") else release.hooks:
        if events := [event for event in hook["events"] if event.endswith(f"-{action}")]:
            raise NotSimulatedError(f"the {events[0]} hook in {hook.get('path')} (--no-hooks skips it)")


def _record(session: Session, history: list[Release], release: Release) -> list[Release]:
    """Store a new revision, and return the older ones that --history-max keeps."""
    limit = session.flag("history-max")
    removable = [old for old in history[:-1] if old.status != "deployed"]
    removed = removable[: max(len(history) + 1 - limit, 0)] if limit > 0 else []
    for old in removed:
        releases.delete(session, old)
    releases.create(session, release)
    return [old for old in history if old not in removed]


def _supersede(session: Session, history: list[Release]) -> None:
    for release in history:
        if release.status == "deployed":
            releases.update(session, release, "superseded")


def _deploy(session: Session, release: Release, old: list[Info], new: list[Info]) -> None:
    objects.synchronize(session, old, new, server_side=release.is_server_side)
    if readiness.should_wait(session):
        readiness.wait_until_ready(session, new)
