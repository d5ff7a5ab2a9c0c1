"""Maintenance commands (etcdctl/ctlv3/command: alarm, defrag, snapshot, version)."""

from typing import Any

from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.service import STORAGE_VERSION, VERSION, Caller
from k8scourse.kube.etcdctl import printing
from k8scourse.kube.etcdctl.command_line import BAD_ARGUMENTS, INTERRUPTED, CommandError
from k8scourse.kube.etcdctl.commands.members import endpoints
from k8scourse.kube.etcdctl.session import TIMED_OUT, UNREACHABLE, Session
from k8scourse.kube.etcdctl.usage import API_VERSION

_ALARMS = {"NOSPACE": 1, "CORRUPT": 2}


def _show_alarms(session: Session, alarms: dict[str, int]) -> None:
    lines = "".join(f"memberID:{member} alarm:{alarm} \n" for alarm, member in alarms.items())
    plain = [{"memberID": member, "alarm": _ALARMS[alarm]} for alarm, member in alarms.items()]
    fields = session.header_fields(session.header())
    for alarm, member in alarms.items():
        fields += [("MemberID", session.id_text(member)), ("AlarmType", printing.Unquoted(alarm)), ("", None)]
    body: dict[str, Any] = {"alarms": plain} if plain else {}
    session.show(lines, {"header": session.header(), **body}, fields)


def alarms(session: Session) -> None:
    session.require_args(0, "alarm list command accepts no arguments")
    session.etcd.check_quorum(session.caller)
    _show_alarms(session, dict(session.etcd.alarms))


def disarm(session: Session) -> None:
    session.require_args(0, "alarm disarm command accepts no arguments")
    before = dict(session.etcd.alarms)
    for alarm in before:
        session.etcd.disarm(alarm)
    _show_alarms(session, before)


def defragment(session: Session) -> None:
    """Defragment each endpoint in turn. A member serves no requests while it is defragmented."""
    failed = False
    for endpoint, member in endpoints(session):
        if member == UNREACHABLE:
            failed = True
            session.terminal.err(f"Failed to defragment etcd member[{endpoint}]. took 5s. ({TIMED_OUT})\n")
            continue
        took = session.etcd.defragment(member)
        session.terminal.line(f"Finished defragmenting etcd member[{endpoint}]. took {took / 1e6:g}ms")
    if failed:
        raise CommandError("")


def save(session: Session) -> None:
    """Save a snapshot of one member, omitting the real command's progress logs."""
    if len(session.words) != 1:
        raise CommandError("snapshot save expects one argument <filename>", BAD_ARGUMENTS)
    found = session["endpoints"]
    if len(found) > 1:
        message = f"snapshot must be requested to one selected node, not multiple [{' '.join(found)}]"
        raise CommandError(message, INTERRUPTED)
    path, member = session.words[0], session.connect(found[0])
    if member == UNREACHABLE:
        has_timeout = "command-timeout" in session.arguments.given
        hint = "" if has_timeout else "without --command-timeout, the real command waits until you press Ctrl-C"
        raise CommandError(TIMED_OUT, INTERRUPTED, hint)
    try:
        session.files[path] = session.etcd.snapshot(Caller(session.caller.user, member))
    except EtcdError as refused:
        message = f"rpc error: code = {refused.code} desc = {refused.message}"
        raise CommandError(message, INTERRUPTED) from None
    except OSError as error:
        reason = f"open {path}.part: {str(error.strerror).lower()}"
        raise CommandError(f"could not open {path}.part ({reason})", INTERRUPTED) from None
    session.terminal.out(f"Snapshot saved at {path}\nServer version {STORAGE_VERSION}\n")


def version(session: Session) -> None:
    session.terminal.out(f"etcdctl version: {VERSION}\nAPI version: {API_VERSION}\n")


COMMANDS = {
    ("alarm", "list"): alarms,
    ("alarm", "disarm"): disarm,
    ("defrag",): defragment,
    ("snapshot", "save"): save,
    ("version",): version,
}
