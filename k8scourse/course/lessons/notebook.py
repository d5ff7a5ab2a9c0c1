"""Creates the cluster for a lesson."""

import sys
from pathlib import Path
from typing import Any

import k8scourse
from k8scourse.api import Cluster
from k8scourse.content.folders import FILES_FOLDER
from k8scourse.course.working_folder.lesson_folder import LessonFolder
from k8scourse.course.working_folder.location import source_around, working_folder
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.host.workspace import Workspace


def new_cluster(
    folder: str,
    *,
    seed: int = 0,
    max_steps: int | None = None,
    bandwidth: int | str | None = None,
    workspace: Workspace | None = None,
    **config: Any,
) -> Cluster:
    """Create a cluster for a notebook, and enable `%%manifest`, `%%shell` and `%kubectl`.

    The magics act on the notebook variable `cluster`.

    Args:
        folder: The cluster's workspace is `files/<folder>/` next to the notebook or to its chapter's folder.
            For a notebook in a course's source, it is at that place in the working folder. Existing files are kept.
        seed: The seed for generated names.
        max_steps: The maximum number of simulation steps in the cluster's lifetime.
        bandwidth: The image download rate in bytes per second, such as "10M".
        workspace: A workspace to use instead of the folder.
        **config: Cluster configuration keys, such as `nodes`, `addons` and `images`. `etcd` may be a member count.

    Returns:
        The new cluster.

    Raises:
        ValueError: If the configuration is invalid or `folder` is outside `files/`.
        OSError: If the folder cannot be created.

    Example:
        >>> from k8scourse import MemoryWorkspace
        >>> len(new_cluster("demo", nodes=2, workspace=MemoryWorkspace()).list("nodes"))
        2
    """
    workspace = workspace or _folder_workspace(folder)
    cluster = Cluster(seed=seed, max_steps=max_steps, bandwidth=bandwidth, workspace=workspace, **config)
    enable_magics()
    return cluster


def enable_magics() -> None:
    """Enable the course's magics, such as `%%shell`, if this process is a notebook kernel."""
    module = sys.modules.get("IPython")  # An installation for grading does not have it.
    if module is not None and (ipython := module.get_ipython()) is not None:
        k8scourse.load_ipython_extension(ipython)


def _folder_workspace(folder: str) -> Workspace:
    if not Path(folder).parts or Path(folder).anchor or ".." in Path(folder).parts:
        raise ValueError(f'folder must be a name inside {FILES_FOLDER}/, such as "taints", got {folder!r}')
    # The lessons in a chapter's folder use the same files folder as the notebooks next to it.
    base = Path.cwd().parent if Path.cwd().parent.name == "notebooks" else Path.cwd()
    if base.name == "notebooks" and source_around(base) == base.parent:
        base = working_folder(base) / "notebooks"
    for note in open_working_folder():
        print(note)
    root = base / FILES_FOLDER / folder
    root.mkdir(parents=True, exist_ok=True)
    return LessonFolder(root)
