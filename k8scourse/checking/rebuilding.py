"""Finds out whether Apply can still bring a milestone's cluster to the state of its files, and how to rebuild it."""

import shlex
from collections.abc import Iterable

from k8scourse.analysis.manifests.errors import is_about_immutable_field
from k8scourse.api import Cluster
from k8scourse.checking.task_session import TaskSession
from k8scourse.session.session import FileUse


def manifests_of(session: TaskSession) -> dict[str, str]:
    """Return the text of each manifest in a milestone's folders, by its path."""
    folders = session.task.project.folders if session.task.project else ()
    manifests = {}
    for path, text in session.files.texts().items():
        if path.rpartition("/")[0] in folders and text.strip() and session.file_command(path)[0] is FileUse.APPLY:
            manifests[path] = text
    return manifests


def changes_immutable_field(cluster: Cluster, texts: Iterable[str]) -> bool:
    """Return whether the server would refuse a manifest, because an existing object cannot be changed in that way."""
    results = (cluster.fork().kubectl("apply --dry-run=server -f -", text) for text in texts)
    return any(is_about_immutable_field(result.status or {}) for result in results)


def rebuild_commands(session: TaskSession) -> list[str]:
    """Return the commands that delete the objects of a milestone's files, and create them again.

    All are deleted at once, because a claim stays for as long as a Pod uses it.
    """
    folders = dict.fromkeys(session.relative_path(path.rpartition("/")[0]) for path in manifests_of(session))
    sources = " ".join(f"-f {shlex.quote(folder)}/" for folder in folders)
    preparation = session.task.raw.get("preparation", ())
    return [f"kubectl delete --ignore-not-found {sources}", f"kubectl apply {sources}", *preparation]
