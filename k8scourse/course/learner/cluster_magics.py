"""The magics %lesson, %%manifest, %%shell and %kubectl, and the kernel side of the JupyterLab extension."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import cached_property
from typing import Any

import comm
from IPython.core.error import UsageError
from IPython.core.magic import Magics, cell_magic, line_magic, magics_class, no_var_expand
from IPython.display import display

from k8scourse.api import Cluster
from k8scourse.course.learner.lesson_folder import LessonFolder
from k8scourse.course.learner.lesson_start import lesson_cluster, lesson_start
from k8scourse.course.learner.namespace import import_names_on_use
from k8scourse.errors import K8sCourseError
from k8scourse.host.workspace import Workspace
from k8scourse.kube.kubectl import Output
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.views.transcript import Transcript

COMM_TARGET = "k8scourse.editor"


@magics_class
class ClusterMagics(Magics):
    """Magics that act on the notebook variable `cluster`. `$name` and `{name}` are not expanded from Python."""

    def __init__(self, ipython: Any) -> None:
        super().__init__(ipython)
        self._ipython = ipython
        self.panels: list[str] = []
        """The titles of the pictures that the lesson names."""
        self.hides_causes = False
        """Whether they show only symptoms, because the lesson is about finding a fault."""
        self.editor_handlers: dict[str, Callable[[Cluster, Mapping[str, Any]], dict[str, Any]]] = {}
        """The handlers for further kinds of request from the editors of cells."""
        self._prepared_line: str | None = None

    @no_var_expand
    @line_magic
    def lesson(self, line: str) -> None:
        """%lesson FOLDER [CONFIGURATION]: create the notebook variable `cluster`, with its own folder of files.

        The configuration is a YAML flow mapping with the arguments of `new_cluster`, such as `{nodes: 2}`.
        Containers take a few seconds to start, unless it sets `start_delays: false`. `panels` names the pictures
        beside the lesson, such as `[Storage, Cluster]`. `incident: [NUMBER, TOPIC, ...]` starts from the broken
        shop of that `Incident`. Without a configuration, a lesson of the course opens as its file in
        `exercises/CHAPTER/lessons` says.
        """
        is_prepared = line.strip() == self._prepared_line
        self._prepared_line = None
        if not is_prepared:
            self._start_lesson(line)

    def prepare_lesson(self, line: str) -> None:
        """Do the work of the next `%lesson` with this *line* in advance."""
        self._start_lesson(line)
        self._prepared_line = line.strip()

    def _start_lesson(self, line: str) -> None:
        folder, _, configuration = line.strip().partition(" ")
        try:
            documents = read_documents(configuration.strip() or "{}", "%lesson")
            options = documents[0].value if documents else None
            if not folder or not isinstance(options, Mapping) or "workspace" in options:
                raise UsageError("usage: %lesson FOLDER [CONFIGURATION], for example: %lesson demo/pods {nodes: 2}")
            start = lesson_start(folder, options)
            self.panels = list(start.options.get("panels", ()))
            self.hides_causes = "incident" in start.options
            self._ipython.user_ns["cluster"] = lesson_cluster(folder, start)
        except (K8sCourseError, ValueError, TypeError, OSError) as error:
            raise UsageError(f"%lesson: {error}") from None

    @no_var_expand
    @cell_magic
    def manifest(self, line: str, cell: str) -> None:
        """%%manifest FILE: save the cell as a file in the cluster's workspace."""
        if len(line.split()) != 1:
            raise UsageError("%%manifest takes one file name, for example: %%manifest pod.yaml")
        path, workspace = line.strip(), self._require_cluster().workspace
        if isinstance(workspace, LessonFolder) and workspace.is_edited_since(path, cell.encode()):
            print(f"Kept your changes to {path}. To use this cell's version, delete the file and run the cell again.")
            return
        try:
            with _protecting_edits(workspace):
                workspace.makedirs(workspace.parent(path))
                workspace.write_text(path, cell)
        except OSError as error:
            raise UsageError(f"cannot save {path}: {error.strerror}") from None
        print(f"Saved {path}")

    @no_var_expand
    @cell_magic("shell")
    def run_script(self, line: str, cell: str) -> None:
        """%%shell: run commands and show each with its output. A failing command does not stop the cell."""
        if line.strip():
            raise UsageError("%%shell takes no arguments: write the commands on the following lines")
        cluster = self._require_cluster()
        with _protecting_edits(cluster.workspace):
            # IPython would hide a return value if the cell ended with a semicolon.
            display(Transcript(cluster.terminal().transcript(cell)))

    @no_var_expand
    @line_magic
    def kubectl(self, line: str) -> Output:
        """%kubectl ARGUMENTS: run one command line, which may contain pipes and redirections."""
        cluster = self._require_cluster()
        with _protecting_edits(cluster.workspace):
            return cluster.shell(f"kubectl {line}")

    def connect_editor(self, channel: Any, _message: object) -> None:
        """Serve the JupyterLab extension's requests for completion, help and diagnostics."""
        from k8scourse.views.language_service import HANDLERS

        def respond(message: dict[str, Any]) -> None:
            request = message["content"]["data"]
            cluster = self._find_cluster() or self._default_cluster
            if "earlier" in request and isinstance(cluster.workspace, LessonFolder):
                request["earlier"][:0] = cluster.workspace.starting_files.items()
            with cluster.view.lock:
                handler = self.editor_handlers.get(request["kind"]) or HANDLERS[request["kind"]]
                channel.send({"id": request["id"], **handler(cluster, request)})

        channel.on_msg(respond)

    @cached_property
    def _default_cluster(self) -> Cluster:
        """Provides schemas until the notebook has a cluster."""
        return Cluster.from_config({"nodes": 1, "addons": ["keda"]})

    def _find_cluster(self) -> Cluster | None:
        cluster = self._ipython.user_ns.get("cluster")
        return cluster if isinstance(cluster, Cluster) else None

    def _require_cluster(self) -> Cluster:
        cluster = self._find_cluster()
        if cluster is None:
            raise UsageError("this notebook has no cluster yet: run the first code cell of the lesson")
        return cluster


@contextmanager
def _protecting_edits(workspace: Workspace) -> Iterator[None]:
    """Keep a copy of each edited file that the cell overwrites, and say so."""
    if not isinstance(workspace, LessonFolder):
        yield
        return
    with workspace.running_cell() as backups:
        yield
    for path, backup in backups.items():
        print(f"You had changed {path}. Your version is now {backup}.")


def register_cluster_magics(ipython: Any) -> None:
    """Register the magics with an IPython shell. Repeated calls have no effect."""
    if ClusterMagics.__name__ not in ipython.magics_manager.registry:
        magics = ClusterMagics(ipython)
        ipython.register_magics(magics)
        import_names_on_use(ipython)
        comm.get_comm_manager().register_target(COMM_TARGET, magics.connect_editor)
