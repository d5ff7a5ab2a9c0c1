"""Membership and endpoint commands (etcdctl/ctlv3/command: member, endpoint, move-leader, downgrade)."""

from typing import Any

from k8scourse.kube.etcd import errors
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.members import MemberInfo, check_urls
from k8scourse.kube.etcd.requests import KeyRange, Range
from k8scourse.kube.etcd.service import STORAGE_VERSION, VERSION, Caller
from k8scourse.kube.etcdctl import printing
from k8scourse.kube.etcdctl.command_line import BAD_ARGUMENTS, CommandError
from k8scourse.kube.etcdctl.commands.keys import is_serializable
from k8scourse.kube.etcdctl.session import TIMED_OUT, Session, parse_int

_TOOK = "2ms"
_STATUS = (
    *("endpoint", "ID", "version", "storage version", "db size", "in use", "percentage not in use", "quota"),
    *("is leader", "is learner", "raft term", "raft index", "raft applied index", "errors"),
    *("downgrade target version", "downgrade enabled"),
)


# Endpoints


def endpoints(session: Session) -> list[tuple[str, int]]:
    """Return the endpoints that a command targets, each with its member's number or UNREACHABLE."""
    urls = session["endpoints"]
    if session.arguments.flags.get("cluster"):
        try:
            session.etcd.check_quorum(session.caller)
        except EtcdError as error:
            raise CommandError(f"failed to fetch endpoints from etcd cluster member list: {_message(error)}") from None
        urls = [url for member in session.etcd.members.values() for url in member.client_urls]
    return [(url, session.connect(url)) for url in urls]


def _message(error: EtcdError) -> str:
    return TIMED_OUT if error.is_unavailable else error.message


def health(session: Session) -> None:
    found: list[tuple[str, str]] = []
    for endpoint, member in endpoints(session):
        failure = ""
        try:
            session.etcd.read(Range(KeyRange("health")), Caller(session.caller.user, member))
        except EtcdError as error:
            failure = "" if error.code == errors.DENIED else _message(error)
        if not failure and session.etcd.alarms:
            failure = "Active Alarm(s): " + "".join(f"{alarm} " for alarm in session.etcd.alarms)
        found.append((endpoint, failure))
    if session.form == printing.SIMPLE:
        for endpoint, failure in found:
            if failure:
                session.terminal.err(f"{endpoint} is unhealthy: failed to commit proposal: {failure}\n")
            else:
                session.terminal.line(f"{endpoint} is healthy: successfully committed proposal: took = {_TOOK}")
    else:
        plain = [{"endpoint": one, "health": not failure, "took": _TOOK, "error": failure} for one, failure in found]
        fields: list[tuple[str, Any]] = []
        for endpoint, failure in found:
            took, error_text = printing.Unquoted(_TOOK), printing.Unquoted(failure)
            fields += [
                ("Endpoint", endpoint),
                ("Health", not failure),
                ("Took", took),
                ("Error", error_text),
                ("", None),
            ]
        session.show(
            "",
            [{name: value for name, value in one.items() if value != ""} for one in plain],
            fields,
            (("endpoint", "health", "took", "error"), [(one, str(not bad).lower(), _TOOK, bad) for one, bad in found]),
        )
    if any(failure for _, failure in found):
        raise CommandError("unhealthy cluster")


def status(session: Session) -> None:
    """Print the status of each endpoint. JSON output uses the field names of etcd's API."""
    etcd = session.etcd
    rows, plain, fields = list[list[str]](), list[dict[str, Any]](), list[tuple[str, Any]]()
    failed = False
    for endpoint, number_ in endpoints(session):
        state = etcd.status(number_)
        if state is None:
            session.terminal.err(f"Failed to get the status of endpoint {endpoint} ({TIMED_OUT})\n")
            failed = True
            continue
        member, leader = etcd.members[number_], etcd.members.get(etcd.leader)
        used, target = state.size - state.free, etcd.downgrade_target
        alarms = [f"memberID:{id_} alarm:{alarm} " for alarm, id_ in etcd.alarms.items()]
        problems = alarms if leader else [errors.NO_LEADER[1], *alarms]
        sizes = [printing.human_size(size) for size in (state.size, used)]
        start = [endpoint, f"{member.id:x}", VERSION, STORAGE_VERSION, *sizes, f"{100 - used * 100 // state.size}%"]
        flags = [str(yes).lower() for yes in (member is leader, member.is_learner)]
        raft = list(map(str, (state.term, state.index, state.applied)))
        back = [target, str(bool(target)).lower()]
        rows.append([*start, printing.human_size(state.quota), *flags, *raft, ", ".join(problems), *back])
        header = {"cluster_id": etcd.cluster_id, "member_id": member.id, "revision": etcd.store.revision}
        header["raft_term"] = state.term
        downgrade = {"enabled": True, "targetVersion": target} if target else {}
        about = {
            "version": VERSION,
            "dbSize": state.size,
            "leader": leader.id if leader else 0,
            "raftIndex": state.index,
            "raftTerm": state.term,
            "raftAppliedIndex": state.applied,
            "errors": problems,
            "dbSizeInUse": used,
            "isLearner": member.is_learner,
            "storageVersion": STORAGE_VERSION,
            "dbSizeQuota": state.quota,
        }
        kept = {name: value for name, value in about.items() if value}
        plain.append({"Endpoint": endpoint, "Status": {"header": header, **kept, "downgradeInfo": downgrade}})
        fields += [
            *session.header_fields(header),
            *(("Version", VERSION), ("StorageVersion", STORAGE_VERSION), ("DBSize", state.size), ("DBSizeInUse", used)),
            *(("DBSizeQuota", state.quota), ("Leader", about["leader"]), ("IsLearner", member.is_learner)),
            *(("RaftIndex", state.index), ("RaftTerm", state.term), ("RaftAppliedIndex", state.applied)),
            *(("Errors", printing.Unquoted(f"[{' '.join(problems)}]")), ("Endpoint", endpoint)),
            *(("DowngradeTargetVersion", target), ("DowngradeEnabled", bool(target)), ("", None)),
        ]
    session.show("".join(", ".join(row) + "\n" for row in rows), plain, fields, (_STATUS, rows))
    if failed:
        raise CommandError("")


def hash_kv(session: Session) -> None:
    """Print each endpoint's hash of the key history. Members at the same revision must have the same hash."""
    rows, plain, fields = list[list[str]](), list[dict[str, Any]](), list[tuple[str, Any]]()
    for endpoint, member in endpoints(session):
        try:
            found = session.etcd.hash_of(session["rev"], Caller(session.caller.user, member))
        except EtcdError as refused:
            session.terminal.err(f"Failed to get the hash of endpoint {endpoint} ({_message(refused)})\n")
            raise CommandError(_message(refused)) from None
        rows.append([endpoint, str(found.hash), str(found.revision)])
        numbers = {"hash": found.hash, "compact_revision": found.compacted or -1, "hash_revision": found.revision}
        header = {**session.header(), "member_id": session.etcd.members[member].id}
        plain.append({"Endpoint": endpoint, "HashKV": {"header": header, **numbers}})
        fields += [*session.header_fields(header), ("Endpoint", endpoint)]
        fields += [("Hash", found.hash), ("HashRevision", found.revision), ("", None)]
    lines = "".join(", ".join(row) + "\n" for row in rows)
    session.show(lines, plain, fields, (("endpoint", "hash", "hash_revision"), rows))


# Members


def _member_id_argument(session: Session) -> int:
    (text,) = session.require_args(1, "member ID is not provided")
    return parse_int(text, "bad member ID arg ({}), expecting ID in Hex", kind="Uint")


def _number_of(session: Session, id_: int) -> int:
    member = session.member(id_)
    return member.number if member is not None else 0


def _member_json(member: MemberInfo) -> dict[str, Any]:
    urls = {"peerURLs": list(member.peer_urls), "clientURLs": list(member.client_urls)}
    found = {"ID": member.id, "name": member.name, **urls, "isLearner": member.is_learner}
    return {name: value for name, value in found.items() if value}


def members(session: Session) -> None:
    if not is_serializable(session["consistency"]):
        session.etcd.check_quorum(session.caller)
    found = session.etcd.members.values()
    rows = [
        [
            *(f"{one.id:x}", "started" if one.is_started else "unstarted", one.name),
            *(",".join(one.peer_urls), ",".join(one.client_urls), str(one.is_learner).lower()),
        ]
        for one in found
    ]
    header = session.header(revision=False)
    fields = session.header_fields(header)
    for one in found:
        fields += [("ID", session.id_text(one.id)), ("Name", one.name), *(("PeerURL", url) for url in one.peer_urls)]
        fields += [*(("ClientURL", url) for url in one.client_urls), ("IsLearner", one.is_learner), ("", None)]
    plain: dict[str, Any] = {"header": header, "members": [_member_json(one) for one in found]}
    if session.is_hex:
        ids = {name: f"{header[name]:x}" for name in ("cluster_id", "member_id")}
        hexes = [{"ID": f"{one.id:x}", "name": one.name, **_urls(one)} for one in found]
        plain = {"header": {**header, **ids}, "members": hexes}
    titles = ("ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner")
    session.show("".join(", ".join(row) + "\n" for row in rows), plain, fields, (titles, rows))


def _urls(member: MemberInfo) -> dict[str, list[str]]:
    return {"peerURLs": list(member.peer_urls), "clientURLs": list(member.client_urls)}


def add(session: Session) -> None:
    words = session.words
    if len(words) != 1:
        suggestion = "".join(f", did you mean --peer-urls={word}" for word in words if word.lower().startswith("http"))
        raise CommandError(f"too many arguments{suggestion}" if words else "member name not provided", BAD_ARGUMENTS)
    name, urls = words[0], session["peer-urls"]
    if not urls:
        raise CommandError("member peer urls not provided", BAD_ARGUMENTS)
    check_urls(urls)
    made = session.etcd.add_member(urls.split(","), learner=session["learner"], caller=session.caller)
    known = session.etcd.members.values()
    peers = ",".join(f"{name if one is made else one.name}={url}" for one in known for url in one.peer_urls)
    learner = " as learner " if made.is_learner else " "
    _print_membership_change(
        session,
        f"Member {made.id:16x} added{learner}to cluster {session.etcd.cluster_id:16x}\n"
        f'\nETCD_NAME="{name}"\nETCD_INITIAL_CLUSTER="{peers}"\n'
        f'ETCD_INITIAL_ADVERTISE_PEER_URLS="{urls}"\nETCD_INITIAL_CLUSTER_STATE="existing"\n',
        {"member": _member_json(made)},
    )


def _print_membership_change(session: Session, simple: str, body: dict[str, Any] | None = None) -> None:
    plain = {"header": session.header(revision=False), **(body or {})}
    session.show(simple, {**plain, "members": [_member_json(one) for one in session.etcd.members.values()]})


def remove(session: Session) -> None:
    id_ = _member_id_argument(session)
    session.etcd.remove_member(_number_of(session, id_), session.caller)
    _print_membership_change(session, f"Member {id_:16x} removed from cluster {session.etcd.cluster_id:16x}\n")


def update(session: Session) -> None:
    id_, urls = _member_id_argument(session), session["peer-urls"]
    if not urls:
        raise CommandError("member peer urls not provided", BAD_ARGUMENTS)
    check_urls(urls)
    session.etcd.update_member(_number_of(session, id_), urls.split(","), session.caller)
    _print_membership_change(session, f"Member {id_:16x} updated in cluster {session.etcd.cluster_id:16x}\n")


def promote(session: Session) -> None:
    id_ = _member_id_argument(session)
    session.etcd.promote_member(_number_of(session, id_), session.caller)
    _print_membership_change(session, f"Member {id_:16x} promoted in cluster {session.etcd.cluster_id:16x}\n")


def move_leader(session: Session) -> None:
    (text,) = session.require_args(1, "move-leader command needs 1 argument")
    target = parse_int(text, kind="Uint")
    etcd = session.etcd
    if etcd.leader not in [member for _, member in endpoints(session)]:
        raise CommandError(f"no leader endpoint given at [{' '.join(session['endpoints'])}]", BAD_ARGUMENTS)
    before = etcd.members[etcd.leader]
    etcd.move_leader(_number_of(session, target))
    message = f"Leadership transferred from {before.id:x} to {target:x}\n"
    session.show(message, {"header": session.header()})


# Downgrades


def _downgrade(session: Session, action: str, label: str) -> None:
    version = ""
    if action != "cancel":
        if len(session.words) != 1:
            missing = "too many arguments" if session.words else "TARGET_VERSION not provided"
            raise CommandError(missing, BAD_ARGUMENTS)
        version = session.words[0]
        if not version:
            raise CommandError("target version not provided", BAD_ARGUMENTS)
    cluster = session.etcd.downgrade(action, version, session.caller)
    session.show(
        f"Downgrade {label} success, cluster version {cluster}\n", {"header": session.header(), "version": cluster}
    )


COMMANDS = {
    ("endpoint", "health"): health,
    ("endpoint", "status"): status,
    ("endpoint", "hashkv"): hash_kv,
    ("member", "list"): members,
    ("member", "add"): add,
    ("member", "remove"): remove,
    ("member", "update"): update,
    ("member", "promote"): promote,
    ("move-leader",): move_leader,
    ("downgrade", "validate"): lambda session: _downgrade(session, "validate", "validate"),
    ("downgrade", "enable"): lambda session: _downgrade(session, "enable", "enable"),
    ("downgrade", "cancel"): lambda session: _downgrade(session, "cancel", "cancel"),
}
