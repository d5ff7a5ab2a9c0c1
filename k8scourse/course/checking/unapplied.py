"""Finds the files that a learner has saved but not used."""

from __future__ import annotations

from collections.abc import Sequence

from k8scourse.course.checking.objects import manifest_objects
from k8scourse.course.checking.task_session import TaskSession
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import typing
from k8scourse.session.session import FileUse

MAX_FILES = 5


def unapplied_files(session: TaskSession) -> list[str]:
    """Return the manifests, Dockerfiles and scripts whose present text was never applied, built or run successfully."""
    task = session.task
    if task.project or not any(part.is_about_cluster for part in task.parts):
        return []  # The goals read the files themselves.
    read_by_goals = {part.file_name for part in task.parts if not part.is_about_cluster}
    paths = [path for path in session.files.texts() if path not in read_by_goals and _is_unapplied(session, path)]
    return sorted(paths, key=lambda path: -session.saved_at.get(path, 0))[:MAX_FILES]


def _is_unapplied(session: TaskSession, path: str) -> bool:
    text = session.files.texts()[path]
    use = session.file_command(path)[0]
    if text == session.files.original(path) or use not in (FileUse.APPLY, FileUse.BUILD, FileUse.RUN):
        return False
    for command in session.commands:
        is_used = command.used_files.get(path) == text and not command.has_failed
        is_writer = command.start <= session.saved_at.get(path, -1) < command.end
        if is_used or (is_writer and command.text.split()[1:2] == ["get"]):  # The second is a backup of an object.
            return False
    if use is FileUse.APPLY:
        return bool(manifest_objects(text)) and not session.cluster.fork().kubectl("diff -f -", text).ok
    return bool(text.strip())


def applying(session: TaskSession, paths: Sequence[str]) -> list[Action]:
    """Return the actions that apply, build or run files, after trying them on a fork."""
    fork = session.fork()
    actions: list[Action] = []

    def run(command: str) -> None:
        for action in typing(command, fork.terminal):
            fork.apply(action)
            actions.append(action)

    for path in paths:
        command = fork.file_command(path)[1]
        run(command)
        if fork.needs_replace:
            run(command.replace("kubectl apply", "kubectl replace --force", 1))
    # The fork has left behind a command that was still running, an editor, and a shell in a container.
    if session.terminal.editor is not None:
        actions.insert(0, Action("cancel"))
    elif not session.terminal.idle:
        actions.insert(0, Action("interrupt" if session.terminal.running else "eof"))
    return actions
