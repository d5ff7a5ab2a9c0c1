"""White-box scenario actions and expectations for the etcd client API (see tests/conformance/README.md)."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from k8scourse.kube.etcd import errors
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.leases import SECOND
from k8scourse.kube.etcd.raft.types import NO_NODE
from k8scourse.kube.etcd.requests import (
    ALL,
    Compare,
    Delete,
    DeleteResponse,
    KeyRange,
    KeyValuePair,
    LeaseResponse,
    Operation,
    Put,
    PutResponse,
    Range,
    RangeResponse,
    Response,
    Txn,
    TxnResponse,
    prefix_end,
)
from k8scourse.kube.etcd.service import Caller, Etcd, Snapshot
from k8scourse.kube.etcd.watcher import Event, Watcher
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.values import as_list, is_one_of, matches_subset, nanoseconds

Argument = Mapping[str, Any]

_TARGETS = {
    "version": "version",
    "value": "value",
    "mod_revision": "mod",
    "create_revision": "create",
    "lease": "lease",
}
_FILTERS = {"noput": "PUT", "nodelete": "DELETE"}


def _saved_state(context: ScenarioContext, kind: str) -> dict[str, Any]:
    return context.found.setdefault(f"etcd.{kind}", {})


def _members(etcd: Etcd, argument: Any) -> list[int]:
    """Resolve an argument to member numbers. `last` is the most recently added member."""
    found: list[int] = []
    for one in as_list(argument):
        if one == "leader" and etcd.leader == NO_NODE:
            raise UndefinedNameError("etcd has no leader now")
        number = etcd.leader if one == "leader" else max(etcd.members) if one == "last" else one
        found.append(number)
    return found


def _caller(context: ScenarioContext, argument: Argument) -> Caller:
    user = _saved_state(context, "login").get("user", "")
    if "member" not in argument:
        return Caller(user)
    return Caller(user, _members(context.backend.etcd, argument["member"])[0])


def _lease(context: ScenarioContext, argument: Any) -> int:
    """Return the ID of a lease given by ID or by name."""
    if isinstance(argument, int):
        return argument
    leases = _saved_state(context, "leases")
    if argument not in leases:
        raise UndefinedNameError(f"no lease is named {argument}")
    return leases[argument]


# Responses


def _capture_response(send: Callable[[], Any]) -> ActionResponse:
    try:
        given = send()
    except EtcdError as error:
        return ActionResponse(ok=False, status={"code": error.code, "message": error.message})
    return ActionResponse(ok=True, body=_response_to_dict(given) if isinstance(given, Response) else given)


def _response_to_dict(answer: Response) -> dict[str, Any]:
    """Convert a response to a dict with the keys that `etcd.response` uses."""
    found: dict[str, Any] = {"revision": answer.revision}
    if isinstance(answer, RangeResponse):
        kvs = [_kv_to_dict(kv) for kv in answer.kvs]
        found |= {"kvs": kvs, "keys": [kv.key for kv in answer.kvs], "count": answer.count, "more": answer.more}
    elif isinstance(answer, PutResponse):
        found["prev_kv"] = None if answer.prev_kv is None else _kv_to_dict(answer.prev_kv)
    elif isinstance(answer, DeleteResponse):
        found |= {"deleted": answer.deleted, "prev_kvs": [_kv_to_dict(kv) for kv in answer.prev_kvs]}
    elif isinstance(answer, TxnResponse):
        found |= {"succeeded": answer.succeeded, "responses": [_operation_to_dict(one) for one in answer.responses]}
    elif isinstance(answer, LeaseResponse):
        found |= {"ttl": answer.ttl, "granted_ttl": answer.granted_ttl, "lease_keys": list(answer.keys)}
        found["lease"] = answer.id
    return found


def _operation_to_dict(answer: Response) -> dict[str, Any]:
    names = {RangeResponse: "get", PutResponse: "put", DeleteResponse: "delete", TxnResponse: "txn"}
    return {names[type(answer)]: _response_to_dict(answer)}


def _kv_to_dict(kv: KeyValuePair) -> dict[str, Any]:
    revisions = {"create_revision": kv.create_revision, "mod_revision": kv.mod_revision, "version": kv.version}
    return {"key": kv.key, "value": kv.value, **revisions, "lease": kv.lease}


# Requests


def _keys(argument: Argument) -> KeyRange:
    if argument.get("all"):
        return KeyRange(ALL, ALL)
    key = argument.get("key", "")
    if argument.get("prefix"):
        return KeyRange(key or ALL, prefix_end(key))
    return KeyRange(key, ALL if argument.get("from_key") else argument.get("range_end", ""))


def _range(argument: Argument) -> Range:
    by, order = argument.get("sort") or ("key", "ascend")
    names = ("revision", "limit", "keys_only", "count_only", "serializable")
    bounds = ("min_mod_revision", "max_mod_revision", "min_create_revision", "max_create_revision")
    given = {name: argument[name] for name in (*names, *bounds) if name in argument}
    return Range(_keys(argument), sort_by=by, descending=order == "descend", **given)


def _put(context: ScenarioContext, argument: Argument) -> Put:
    value = "x" * argument["value_bytes"] if "value_bytes" in argument else argument.get("value", "")
    lease = _lease(context, argument.get("lease", 0))
    given = {name: argument[name] for name in ("prev_kv", "ignore_value", "ignore_lease") if name in argument}
    return Put(argument["key"], value, lease, **given)


def _operation(context: ScenarioContext, argument: Argument) -> Operation:
    name, inner = next(iter(argument.items()))
    if name == "put":
        return _put(context, inner)
    if name == "delete":
        return Delete(_keys(inner), bool(inner.get("prev_kv")))
    return _txn(context, inner) if name == "txn" else _range(inner)


def _txn(context: ScenarioContext, argument: Argument) -> Txn:
    then = [_operation(context, one) for one in argument.get("then") or ()]
    if "then_puts" in argument:
        many = argument["then_puts"]
        then += [Put(f"{many['prefix']}{number}", "x") for number in range(many["count"])]
    otherwise = [_operation(context, one) for one in argument.get("else") or ()]
    return Txn(tuple(_compares(context, argument.get("if") or ())), tuple(then), tuple(otherwise))


def _compares(context: ScenarioContext, conditions: Iterable[Argument]) -> Iterable[Compare]:
    for condition in conditions:
        for word, target in _TARGETS.items():
            if word in condition:
                operator, expected = condition[word]
                if word != "value":
                    expected = _lease(context, expected) if word == "lease" else int(expected)
                yield Compare(_keys(condition), target, operator, expected)


@action("etcd.put", has_response=True)
def put(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _capture_response(lambda: context.backend.etcd.execute(_put(context, argument), _caller(context, argument)))


@action("etcd.get", has_response=True)
def get(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _capture_response(lambda: context.backend.etcd.execute(_range(argument), _caller(context, argument)))


@action("etcd.delete", has_response=True)
def delete(context: ScenarioContext, argument: Argument) -> ActionResponse:
    request = Delete(_keys(argument), bool(argument.get("prev_kv")))
    return _capture_response(lambda: context.backend.etcd.execute(request, _caller(context, argument)))


@action("etcd.txn", has_response=True)
def txn(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _capture_response(lambda: context.backend.etcd.execute(_txn(context, argument), _caller(context, argument)))


@action("etcd.fill", has_response=True)
def fill(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Repeat a put until it is rejected, at most *max* times."""
    request = Put(argument["key"], "x" * argument["bytes"])
    answer = ActionResponse(ok=True)
    for _ in range(argument["max"]):
        answer = _capture_response(lambda: context.backend.etcd.execute(request, _caller(context, {})))
        if not answer.ok:
            break
    return answer


@action("etcd.compact", has_response=True)
def compact(context: ScenarioContext, argument: Argument) -> ActionResponse:
    etcd = context.backend.etcd
    revision = etcd.store.revision if argument["revision"] == "now" else argument["revision"]
    return _capture_response(lambda: etcd.compact(revision, _caller(context, argument)))


# Leases


@action("etcd.lease_grant", has_response=True)
def lease_grant(context: ScenarioContext, argument: Argument) -> ActionResponse:
    seconds = -(-nanoseconds(argument["ttl"]) // SECOND)
    caller = _caller(context, {})
    answer = _capture_response(lambda: context.backend.etcd.grant(seconds, argument.get("id", 0), caller))
    if answer.ok and "as" in argument:
        _saved_state(context, "leases")[argument["as"]] = answer.body["lease"]
    return answer


@action("etcd.lease_keepalive", has_response=True)
def lease_keepalive(context: ScenarioContext, argument: Argument) -> ActionResponse:
    id_ = _lease(context, argument["lease"])
    return _capture_response(lambda: context.backend.etcd.keep_alive(id_, _caller(context, {})))


@action("etcd.lease_ttl", has_response=True)
def lease_ttl(context: ScenarioContext, argument: Argument) -> ActionResponse:
    id_ = _lease(context, argument["lease"])
    return _capture_response(lambda: context.backend.etcd.time_to_live(id_, _caller(context, {})))


@action("etcd.lease_revoke", has_response=True)
def lease_revoke(context: ScenarioContext, argument: Argument) -> ActionResponse:
    id_ = _lease(context, argument["lease"])
    return _capture_response(lambda: context.backend.etcd.revoke(id_, _caller(context, {})))


# Watches


@action("etcd.watch", has_response=True)
def watch(context: ScenarioContext, argument: Argument) -> ActionResponse:
    filters = [_FILTERS[name] for name in argument.get("filters") or ()]

    def begin() -> None:
        watcher = context.backend.etcd.watch(
            _keys(argument),
            start=argument.get("start_revision", 0),
            prev_kv=bool(argument.get("prev_kv")),
            filters=filters,
            caller=_caller(context, argument),
        )
        _saved_state(context, "watches")[argument.get("as", "")] = watcher

    return _capture_response(begin)


def _watcher(context: ScenarioContext, name: str) -> Watcher:
    watches = _saved_state(context, "watches")
    if name not in watches:
        raise UndefinedNameError(f"no watch is named {name}")
    return watches[name]


@action("etcd.watch_progress", has_response=True)
def watch_progress(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _capture_response(lambda: context.backend.etcd.progress(_watcher(context, argument["of"])))


# Maintenance


@action("etcd.alarm_list", has_response=True)
def alarm_list(context: ScenarioContext, _: Argument) -> ActionResponse:
    return _capture_response(lambda: {"alarms": sorted(context.backend.etcd.alarms)})


@action("etcd.alarm_disarm", has_response=True)
def alarm_disarm(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _capture_response(lambda: {"alarms": context.backend.etcd.disarm(argument["alarm"])})


@action("etcd.defrag", has_response=True)
def defrag(context: ScenarioContext, _: Argument) -> ActionResponse:
    return _capture_response(context.backend.etcd.defragment)


# Users and roles


def _change_auth(context: ScenarioContext, change: Callable[[Etcd], None]) -> ActionResponse:
    """Apply a change to users or roles as the currently logged-in user."""
    etcd = context.backend.etcd

    def work() -> None:
        etcd.auth.check_admin(_caller(context, {}).user)
        etcd.commit()
        change(etcd)

    return _capture_response(work)


@action("etcd.auth_enable", has_response=True)
def auth_enable(context: ScenarioContext, _: Argument) -> ActionResponse:
    return _change_auth(context, lambda etcd: etcd.auth.enable())


@action("etcd.user_add", has_response=True)
def user_add(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _change_auth(context, lambda etcd: etcd.auth.add_user(argument["user"], argument.get("password", "")))


@action("etcd.role_add", has_response=True)
def role_add(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _change_auth(context, lambda etcd: etcd.auth.add_role(argument["role"]))


@action("etcd.user_grant_role", has_response=True)
def user_grant_role(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _change_auth(context, lambda etcd: etcd.auth.grant_role(argument["user"], argument["role"]))


@action("etcd.role_grant_permission", has_response=True)
def role_grant_permission(context: ScenarioContext, argument: Argument) -> ActionResponse:
    kind = argument.get("type", "readwrite")
    return _change_auth(context, lambda etcd: etcd.auth.grant_permission(argument["role"], kind, _keys(argument)))


@action("etcd.login", has_response=True)
def login(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Log in, so that later requests are sent as this user."""
    answer = _capture_response(lambda: context.backend.etcd.auth.login(argument["user"], argument.get("password", "")))
    if answer.ok:
        _saved_state(context, "login")["user"] = argument["user"]
    return answer


# Members


@action("etcd.stop", has_response=True)
def stop(context: ScenarioContext, argument: Argument) -> ActionResponse:
    etcd = context.backend.etcd
    etcd.stop(*_members(etcd, argument["member"]))
    return ActionResponse(ok=True)


@action("etcd.start", has_response=True)
def start(context: ScenarioContext, argument: Argument) -> ActionResponse:
    etcd = context.backend.etcd
    etcd.start(*_members(etcd, argument["member"]))
    return ActionResponse(ok=True)


@action("etcd.member_add", has_response=True)
def member_add(context: ScenarioContext, argument: Argument) -> ActionResponse:
    learner, caller = bool(argument.get("learner")), _caller(context, {})
    return _capture_response(
        lambda: {"id": context.backend.etcd.add_member(argument["peer_urls"], learner=learner, caller=caller).id}
    )


@action("etcd.member_list", has_response=True)
def member_list(context: ScenarioContext, _: Argument) -> ActionResponse:
    members = context.backend.etcd.members.values()
    return ActionResponse(
        ok=True, body={"count": len(members), "learners": sum(member.is_learner for member in members)}
    )


def _each_member(context: ScenarioContext, argument: Argument, change: Callable[[int], object]) -> ActionResponse:
    def work() -> None:
        for number in _members(context.backend.etcd, argument["member"]):
            change(number)

    return _capture_response(work)


@action("etcd.member_remove", has_response=True)
def member_remove(context: ScenarioContext, argument: Argument) -> ActionResponse:
    caller = _caller(context, {})
    return _each_member(context, argument, lambda number: context.backend.etcd.remove_member(number, caller))


@action("etcd.member_promote", has_response=True)
def member_promote(context: ScenarioContext, argument: Argument) -> ActionResponse:
    caller = _caller(context, {})
    return _each_member(context, argument, lambda number: context.backend.etcd.promote_member(number, caller))


# Snapshots


_FILE = "snapshot.db"


@action("etcd.snapshot_save", has_response=True)
def snapshot_save(context: ScenarioContext, _: Argument) -> ActionResponse:
    def save() -> None:
        context.backend.etcd.files[_FILE] = context.backend.etcd.snapshot(_caller(context, {}))

    return _capture_response(save)


def _snapshot(context: ScenarioContext) -> Snapshot:
    if _FILE not in context.backend.etcd.files:
        raise UndefinedNameError("there is no snapshot: create one with etcd.snapshot_save")
    return context.backend.etcd.files[_FILE]


@action("etcd.snapshot_status", has_response=True)
def snapshot_status(context: ScenarioContext, _: Argument) -> ActionResponse:
    snapshot = _snapshot(context)
    return ActionResponse(ok=True, body={"revision": snapshot.revision, "total_keys": snapshot.total_keys})


@action("etcd.snapshot_restore", has_response=True)
def snapshot_restore(context: ScenarioContext, argument: Argument) -> ActionResponse:
    bump = argument.get("bump_revision", 0)
    if bool(bump) != bool(argument.get("mark_compacted")):
        return ActionResponse(ok=False, status={"code": errors.INVALID, "message": errors.BUMP_NEEDS_MARK})
    context.backend.etcd.restore(_snapshot(context), bump_revision=bump)
    return ActionResponse(ok=True)


# Expectations


def _referenced_response(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return context.response(argument)


def _differs(found: Any, expected: Any) -> bool:
    """Return whether *found* fails to match *expected*. Mappings may have extra keys; lists must have equal length."""
    if isinstance(expected, Mapping) and isinstance(found, Mapping):
        return any(name not in found or _differs(found[name], value) for name, value in expected.items())
    if isinstance(expected, list) and isinstance(found, list):
        return len(expected) != len(found) or any(map(_differs, found, expected, strict=False))
    return not matches_subset(found, expected)


def _with_leases(context: ScenarioContext, value: Any) -> Any:
    """Return *value* with lease names replaced by lease IDs."""
    if isinstance(value, Mapping):
        changed = {name: _with_leases(context, item) for name, item in value.items()}
        if isinstance(changed.get("lease"), str):
            changed["lease"] = _lease(context, changed["lease"])
        return changed
    return [_with_leases(context, item) for item in value] if isinstance(value, list) else value


@expectation("etcd.response")
def response(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = _referenced_response(context, argument)
    if not answer.ok:
        return UnmetExpectation(failure_reason("etcd_rejected", error=answer.message))
    expected = {name: value for name, value in argument.items() if name != "of"}
    for name in ("ttl", "granted_ttl"):
        if name in expected:
            expected[name] = nanoseconds(expected[name]) // SECOND
    if "lease_keys" in expected:
        expected["lease_keys"] = sorted(expected["lease_keys"])
    found = answer.body or {}
    if not _differs(found, _with_leases(context, expected)):
        return None
    return UnmetExpectation(Observed({name: found.get(name) for name in expected}))


@expectation("etcd.ok")
def ok(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = _referenced_response(context, argument)
    return None if answer.ok else UnmetExpectation(failure_reason("etcd_rejected", error=answer.message))


@expectation("etcd.error")
def error(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = _referenced_response(context, argument)
    if answer.ok:
        return UnmetExpectation(failure_reason("request_succeeded"))
    status = answer.status or {}
    fits = argument.get("code", status["code"]) == status["code"]
    if fits and ("message" not in argument or is_one_of(status["message"], argument["message"])):
        return None
    return UnmetExpectation(Observed(status))


def _event_to_dict(event: Event) -> dict[str, Any]:
    before = None if event.previous is None else event.previous.value
    return {"type": event.type, **_kv_to_dict(event.kv), "prev_value": before}


@expectation("etcd.watched")
def watched(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check that the watch has received exactly these events."""
    events = context.backend.etcd.events_of(_watcher(context, argument["of"]))
    found = [_event_to_dict(event) for event in events]
    return UnmetExpectation(Observed(found)) if _differs(found, _with_leases(context, argument["equals"])) else None


@expectation("etcd.watch_canceled")
def watch_canceled(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = _watcher(context, argument["of"]).canceled_at
    if not found:
        return UnmetExpectation(failure_reason("watch_active"))
    holds = argument.get("compact_revision", found) == found
    return None if holds else UnmetExpectation(Observed({"compact_revision": found}))


@expectation("etcd.watch_progressed")
def watch_progressed(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = _watcher(context, argument["of"]).progress
    holds = found and argument.get("revision", found) == found
    return None if holds else UnmetExpectation(Observed({"revision": found}))


@expectation("etcd.alarms")
def alarms(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = (_referenced_response(context, argument).body or {}).get("alarms", [])
    return None if found == sorted(argument["equals"]) else UnmetExpectation(Observed(found))


def _check_fields(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = _referenced_response(context, argument)
    if not answer.ok:
        return UnmetExpectation(failure_reason("etcd_rejected", error=answer.message))
    found = {name: answer.body[name] for name in argument if name != "of"}
    return None if all(argument[name] == value for name, value in found.items()) else UnmetExpectation(Observed(found))


expectation("etcd.snapshot")(_check_fields)
expectation("etcd.members")(_check_fields)


@expectation("etcd.leader_changed")
def leader_changed(context: ScenarioContext, _: Any) -> UnmetExpectation | None:
    etcd = context.backend.etcd
    if etcd.has_new_leader:
        return None
    return UnmetExpectation(
        failure_reason("etcd_leader", member=etcd.leader) if etcd.leader else failure_reason("no_leader")
    )


@expectation("etcd.key")
def key(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check the record stored under a key."""
    etcd = context.backend.etcd
    record = etcd.store.get(argument["key"])
    if argument.get("exists", True) != (record is not None):
        name = argument["key"]
        return UnmetExpectation(
            failure_reason("key_exists", key=name) if record else failure_reason("key_missing", key=name)
        )
    if record is None:
        return None
    found: dict[str, Any] = {name: getattr(record, name) for name in ("create_revision", "mod_revision", "version")}
    found["lease"] = etcd.lease_of(argument["key"])
    found["has_lease"] = bool(found["lease"])
    for name, value in found.items():
        if name in argument and str(argument[name]) != str(value):
            return UnmetExpectation(Observed({name: value}))
    if "value_contains" in argument:
        text = etcd.encode(argument["key"], record)
        if argument["value_contains"] not in text:
            return UnmetExpectation(Observed(text[:300], "its value is "))
    return None
