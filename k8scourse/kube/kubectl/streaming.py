"""Support for commands that keep running. They are generators of events, so a terminal can drive them."""

from collections.abc import Callable
from contextlib import closing

from k8scourse.kube.apiserver.pod_connections import Connection
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.shell.events import Events, Forwarding, InfiniteLoop, Process, ReadLine, Wait, Write
from k8scourse.kube.shell.machine import FOREVER

DEFAULT_DURATION = 60 * SECOND
"""How long an endless command such as `get -w` runs if nothing can interrupt it."""
NO_TTY = "Unable to use a TTY - input is not a terminal or the right kind of file\n"


def _end(session: Session) -> int:
    if session.console.can_be_stopped and not session.request_timeout:
        return FOREVER
    return session.clock.now + (session.request_timeout or DEFAULT_DURATION)


def watch(session: Session, poll: Callable[[], bool], forwarding: Forwarding | None = None) -> Events:
    """Call *poll* whenever the cluster may have changed, until it returns True or the command is stopped."""
    end = _end(session)
    while not poll() and session.clock.now < end:
        yield from Wait(end, watches=True, forwarding=forwarding).send()
    if session.clock.now >= end:
        _note_end(session)


def _note_end(session: Session) -> None:
    if not session.request_timeout:
        text = f"{session.command} was stopped after 60 seconds. In a terminal, it runs until you press Ctrl+C."
        session.console.notes.append(text)


def relay(session: Session, connection: Connection, process: Process) -> Process:
    """Show the output of a container's process and return its exit code, or 0 after disconnecting from it."""
    end, is_endless = _end(session), False
    with closing(process):
        while True:
            try:
                event = next(process)
            except StopIteration as result:
                return result.value
            if isinstance(event, Write):
                (session.terminal.err if event.is_error else session.terminal.out)(event.text)
                continue
            if isinstance(event, ReadLine):
                # In a container's shell, a note belongs below its command.
                session.console.notes += connection.take_notes()
            if isinstance(event, InfiniteLoop) and end < FOREVER:
                is_endless = True
                continue
            if isinstance(event, Wait) and (is_endless or event.until >= FOREVER):
                if session.clock.now >= end:
                    _note_end(session)
                    return 0
                event.until = min(event.until, end)
            yield event


def uses_terminal(session: Session) -> bool:
    """Return whether the container reads from the user's terminal. Warn if -t was given without one."""
    if session.flag("tty") and session.flag("stdin") and not session.console.is_terminal and not session.flag("quiet"):
        session.terminal.err(NO_TTY)
    return bool(session.flag("stdin")) and session.console.is_terminal
