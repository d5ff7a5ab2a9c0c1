"""Finds the files that a learner has saved but not used."""

from collections.abc import Sequence
from itertools import takewhile

from k8scourse.checking.objects import manifest_objects
from k8scourse.checking.task_session import CommandRecord, TaskSession
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import typing
from k8scourse.session.session import FileUse

MAX_FILES = 5

_USES = (FileUse.APPLY, FileUse.BUILD, FileUse.RUN)


def unapplied_files(session: TaskSession) -> list[str]:
    """Return the manifests, Dockerfiles and scripts whose present text has not been applied, built or run."""
    return [path for path, text in session.files.texts().items() if _is_unapplied(session, path, text)]


def files_to_offer(session: TaskSession) -> list[str]:
    """Return the task's own unapplied files, for the editor's button. Check explains one that has been rejected."""
    task = session.task
    own = {*session.instance.files, *(part.file_name for part in task.parts)}
    folders = tuple(f"{folder}/" for folder in task.project.folders) if task.project else ()
    texts = session.files.texts()
    paths = []
    for path in unapplied_files(session):
        is_judged = (path in own or path.startswith(folders)) and session.file_command(path)[0] is not FileUse.RUN
        if is_judged and not _tries(session, path, texts[path]):
            paths.append(path)
    return paths


def files_to_try(session: TaskSession) -> list[str]:
    """Return the newest unapplied files that may be a forgotten part of the answer, for Hand in and the grader."""
    task = session.task
    if task.project or not any(part.is_about_cluster for part in task.parts):
        return []  # The goals read the files themselves.
    read_by_goals = {part.file_name for part in task.parts if not part.is_about_cluster}
    paths = [path for path in unapplied_files(session) if path not in read_by_goals and _may_help(session, path)]
    return sorted(paths, key=lambda path: -session.saved_at.get(path, 0))[:MAX_FILES]


def _is_unapplied(session: TaskSession, path: str, text: str) -> bool:
    if tries := _tries(session, path, text):
        is_used = text == session.files.original(path) or any(path not in command.failed_files for command in tries)
    else:
        was_used = any(path in command.used_files for command in session.commands)
        is_used = text == session.files.original(path) and not was_used
    return not is_used and bool(text.strip()) and session.file_command(path)[0] in _USES


def _tries(session: TaskSession, path: str, text: str) -> list[CommandRecord]:
    """Return the commands that have used a file with *text*, since it was last used with another."""
    uses = (command for command in reversed(session.commands) if path in command.used_files)
    return list(takewhile(lambda command: command.used_files[path] == text, uses))


def _may_help(session: TaskSession, path: str) -> bool:
    saved_at = session.saved_at.get(path, -1)
    if any(path in command.backups and command.start <= saved_at < command.end for command in session.commands):
        return False
    if session.file_command(path)[0] is not FileUse.APPLY:
        return True
    text = session.files.texts()[path]
    return bool(manifest_objects(text)) and not session.cluster.fork().kubectl("diff -f -", text).ok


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
