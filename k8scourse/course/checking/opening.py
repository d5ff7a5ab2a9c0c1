"""The files with which the workbench opens a task."""

from __future__ import annotations

from k8scourse.api import Cluster
from k8scourse.course.checking.answers import is_empty
from k8scourse.course.tasks.model import Task, TaskInstance
from k8scourse.host.workspace import Workspace
from k8scourse.kube.shell.tree import Directory, File


def write_starting_files(task: Task, instance: TaskInstance, cluster: Cluster) -> list[str]:
    """Write a task's files to the cluster's workspace, and return the paths of those to show in the editor."""
    if instance.config.get("files"):
        _copy_build_context(cluster.control.image_builder.context.all_files, cluster.workspace)
    files = dict(instance.files)
    for part in task.parts:
        starter = instance.starter.get(part.name, "")
        # Commands are typed in the terminal, so a script is offered only if there is one to repair.
        if part.file_name and not (part.kind == "shell" and is_empty(starter)):
            files[part.file_name] = starter
    for path, text in files.items():
        cluster.workspace.makedirs(cluster.workspace.parent(path))
        cluster.workspace.write_text(path, text)
    return list(files)


def _copy_build_context(directory: Directory, workspace: Workspace, folder: str = "/") -> None:
    workspace.makedirs(folder)
    for name, node in directory.entries.items():
        if isinstance(node, Directory):
            _copy_build_context(node, workspace, f"{folder}{name}/")
        elif isinstance(node, File):
            workspace.write_text(folder + name, node.content or "")
