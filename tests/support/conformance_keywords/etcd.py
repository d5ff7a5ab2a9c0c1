"""Keywords for the rest of the etcd client API: transactions, leases, watches, users and snapshots."""

from collections.abc import Callable, Iterable
from typing import Any

from k8scourse.kube.etcd import errors
from k8scourse.kube.etcd.leases import SECOND
from k8scourse.kube.etcd.requests import (
    Compare,
    Delete,
    Operation,
    Put,
    Txn,
)
from k8scourse.kube.etcd.service import Etcd, Snapshot
from k8scourse.kube.etcd.watcher import Event, Watcher
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.etcd import (
    GET,
    LEASE,
    MEMBER,
    PUT,
    RANGE,
    Argument,
    caller_of,
    capture_response,
    check_fields,
    differs,
    key_range,
    kv_to_dict,
    lease_id,
    member_numbers,
    put_request,
    range_request,
    saved_state,
    with_leases,
)
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.schemas import (
    COUNT,
    DURATION,
    FLAG,
    INTEGER,
    MAPPING,
    TEXT_LIST,
    TRUE,
    Schema,
    choice,
    each,
    either,
    fields,
    list_of,
    of_type,
    one_field_of,
)
from k8scourse.scenario.values import nanoseconds

_TARGETS = {
    "version": "version",
    "value": "value",
    "mod_revision": "mod",
    "create_revision": "create",
    "lease": "lease",
}
_FILTERS = {"noput": "PUT", "nodelete": "DELETE"}
_FILE = "snapshot.db"
_NAMED = fields("", "as")
_DELETE = fields("", "as", **RANGE, prev_kv=FLAG, member=MEMBER)
_OPERANDS = [choice("=", "!=", "<", ">"), of_type("integer", "string")]
_COMPARISON = {"type": "array", "prefixItems": _OPERANDS, "minItems": 2, "maxItems": 2}
_CONDITION = fields("key", "range_end", prefix=FLAG, **dict.fromkeys(_TARGETS, _COMPARISON))
_EVENT = fields(
    "",
    "key value",
    type=choice("PUT", "DELETE"),
    prev_value=of_type("string", "null"),
    **each("create_revision mod_revision version", INTEGER),
    lease=LEASE,
)


def _txn_schema(nested: Schema) -> Schema:
    operations = list_of(one_field_of(put=PUT, get=GET, delete=_DELETE, txn=nested))
    return fields(
        "",
        "as",
        **each("if", list_of(_CONDITION)),
        **each("then else", operations),
        then_puts=fields("prefix count", count=COUNT),
        member=MEMBER,
    )


def _operation(context: ScenarioContext, argument: Argument) -> Operation:
    name, inner = next(iter(argument.items()))
    if name == "put":
        return put_request(context, inner)
    if name == "delete":
        return Delete(key_range(inner), bool(inner.get("prev_kv")))
    return _txn(context, inner) if name == "txn" else range_request(inner)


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
                    expected = lease_id(context, expected) if word == "lease" else int(expected)
                yield Compare(key_range(condition), target, operator, expected)


@action("etcd.delete", "", _DELETE, has_response=True)
def delete(context: ScenarioContext, argument: Argument) -> ActionResponse:
    request = Delete(key_range(argument), bool(argument.get("prev_kv")))
    return capture_response(lambda: context.backend.etcd.execute(request, caller_of(context, argument)))


@action("etcd.txn", "", _txn_schema(_txn_schema(MAPPING)), has_response=True)
def txn(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return capture_response(lambda: context.backend.etcd.execute(_txn(context, argument), caller_of(context, argument)))


@action("etcd.compact", "", fields("revision", "as", revision=either(INTEGER, choice("now"))), has_response=True)
def compact(context: ScenarioContext, argument: Argument) -> ActionResponse:
    etcd = context.backend.etcd
    revision = etcd.store.revision if argument["revision"] == "now" else argument["revision"]
    return capture_response(lambda: etcd.compact(revision, caller_of(context, argument)))


@action("etcd.lease_grant", "", fields("ttl as", ttl=DURATION, id=INTEGER), has_response=True)
def lease_grant(context: ScenarioContext, argument: Argument) -> ActionResponse:
    seconds = -(-nanoseconds(argument["ttl"]) // SECOND)
    caller = caller_of(context, {})
    answer = capture_response(lambda: context.backend.etcd.grant(seconds, argument.get("id", 0), caller))
    if answer.ok and "as" in argument:
        saved_state(context, "leases")[argument["as"]] = answer.body["lease"]
    return answer


@action("etcd.lease_keepalive", "", fields("lease", "as", lease=LEASE), has_response=True)
def lease_keepalive(context: ScenarioContext, argument: Argument) -> ActionResponse:
    id_ = lease_id(context, argument["lease"])
    return capture_response(lambda: context.backend.etcd.keep_alive(id_, caller_of(context, {})))


@action("etcd.lease_ttl", "", fields("lease", "as", lease=LEASE), has_response=True)
def lease_ttl(context: ScenarioContext, argument: Argument) -> ActionResponse:
    id_ = lease_id(context, argument["lease"])
    return capture_response(lambda: context.backend.etcd.time_to_live(id_, caller_of(context, {})))


@action("etcd.lease_revoke", "", fields("lease", "as", lease=LEASE), has_response=True)
def lease_revoke(context: ScenarioContext, argument: Argument) -> ActionResponse:
    id_ = lease_id(context, argument["lease"])
    return capture_response(lambda: context.backend.etcd.revoke(id_, caller_of(context, {})))


@action(
    "etcd.watch",
    "",
    fields("as", **RANGE, start_revision=INTEGER, prev_kv=FLAG, filters=list_of(choice(*_FILTERS)), member=MEMBER),
    has_response=True,
)
def watch(context: ScenarioContext, argument: Argument) -> ActionResponse:
    filters = [_FILTERS[name] for name in argument.get("filters") or ()]

    def begin() -> None:
        watcher = context.backend.etcd.watch(
            key_range(argument),
            start=argument.get("start_revision", 0),
            prev_kv=bool(argument.get("prev_kv")),
            filters=filters,
            caller=caller_of(context, argument),
        )
        saved_state(context, "watches")[argument.get("as", "")] = watcher

    return capture_response(begin)


def _watcher(context: ScenarioContext, name: str) -> Watcher:
    watches = saved_state(context, "watches")
    if name not in watches:
        raise UndefinedNameError(f"no watch is named {name}")
    return watches[name]


@action("etcd.watch_progress", "", fields("of"), has_response=True)
def watch_progress(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return capture_response(lambda: context.backend.etcd.progress(_watcher(context, argument["of"])))


@action("etcd.alarm_list", "", _NAMED, has_response=True)
def alarm_list(context: ScenarioContext, _: Argument) -> ActionResponse:
    return capture_response(lambda: {"alarms": sorted(context.backend.etcd.alarms)})


@action("etcd.alarm_disarm", "", fields("alarm", "as"), has_response=True)
def alarm_disarm(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return capture_response(lambda: {"alarms": context.backend.etcd.disarm(argument["alarm"])})


@action("etcd.defrag", "", _NAMED, has_response=True)
def defrag(context: ScenarioContext, _: Argument) -> ActionResponse:
    return capture_response(context.backend.etcd.defragment)


def _change_auth(context: ScenarioContext, change: Callable[[Etcd], None]) -> ActionResponse:
    """Apply a change to users or roles as the currently logged-in user."""
    etcd = context.backend.etcd

    def work() -> None:
        etcd.auth.check_admin(caller_of(context, {}).user)
        etcd.commit()
        change(etcd)

    return capture_response(work)


@action("etcd.auth_enable", "", _NAMED, has_response=True)
def auth_enable(context: ScenarioContext, _: Argument) -> ActionResponse:
    return _change_auth(context, lambda etcd: etcd.auth.enable())


@action("etcd.user_add", "", fields("user password", "as"), has_response=True)
def user_add(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _change_auth(context, lambda etcd: etcd.auth.add_user(argument["user"], argument.get("password", "")))


@action("etcd.role_add", "", fields("role", "as"), has_response=True)
def role_add(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _change_auth(context, lambda etcd: etcd.auth.add_role(argument["role"]))


@action("etcd.user_grant_role", "", fields("user role", "as"), has_response=True)
def user_grant_role(context: ScenarioContext, argument: Argument) -> ActionResponse:
    return _change_auth(context, lambda etcd: etcd.auth.grant_role(argument["user"], argument["role"]))


@action(
    "etcd.role_grant_permission",
    "",
    fields("role type key", "range_end as", type=choice("read", "write", "readwrite"), prefix=FLAG),
    has_response=True,
)
def role_grant_permission(context: ScenarioContext, argument: Argument) -> ActionResponse:
    kind = argument.get("type", "readwrite")
    return _change_auth(context, lambda etcd: etcd.auth.grant_permission(argument["role"], kind, key_range(argument)))


@action("etcd.login", "", fields("user password", "as"), has_response=True)
def login(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Log in, so that later requests are sent as this user."""
    answer = capture_response(lambda: context.backend.etcd.auth.login(argument["user"], argument.get("password", "")))
    if answer.ok:
        saved_state(context, "login")["user"] = argument["user"]
    return answer


def _each_member(context: ScenarioContext, argument: Argument, change: Callable[[int], object]) -> ActionResponse:
    def work() -> None:
        for number in member_numbers(context.backend.etcd, argument["member"]):
            change(number)

    return capture_response(work)


@action("etcd.member_remove", "", fields("member", "as", member=MEMBER), has_response=True)
def member_remove(context: ScenarioContext, argument: Argument) -> ActionResponse:
    caller = caller_of(context, {})
    return _each_member(context, argument, lambda number: context.backend.etcd.remove_member(number, caller))


@action("etcd.member_promote", "", fields("member", "as", member=MEMBER), has_response=True)
def member_promote(context: ScenarioContext, argument: Argument) -> ActionResponse:
    caller = caller_of(context, {})
    return _each_member(context, argument, lambda number: context.backend.etcd.promote_member(number, caller))


@action("etcd.snapshot_save", "", _NAMED, has_response=True)
def snapshot_save(context: ScenarioContext, _: Argument) -> ActionResponse:
    def save() -> None:
        context.backend.etcd.files[_FILE] = context.backend.etcd.snapshot(caller_of(context, {}))

    return capture_response(save)


def _snapshot(context: ScenarioContext) -> Snapshot:
    if _FILE not in context.backend.etcd.files:
        raise UndefinedNameError("there is no snapshot: create one with etcd.snapshot_save")
    return context.backend.etcd.files[_FILE]


@action("etcd.snapshot_status", "", _NAMED, has_response=True)
def snapshot_status(context: ScenarioContext, _: Argument) -> ActionResponse:
    snapshot = _snapshot(context)
    return ActionResponse(ok=True, body={"revision": snapshot.revision, "total_keys": snapshot.total_keys})


@action("etcd.snapshot_restore", "", fields("", "as", bump_revision=COUNT, mark_compacted=FLAG), has_response=True)
def snapshot_restore(context: ScenarioContext, argument: Argument) -> ActionResponse:
    bump = argument.get("bump_revision", 0)
    if bool(bump) != bool(argument.get("mark_compacted")):
        return ActionResponse(ok=False, status={"code": errors.INVALID, "message": errors.BUMP_NEEDS_MARK})
    context.backend.etcd.restore(_snapshot(context), bump_revision=bump)
    return ActionResponse(ok=True)


def _event_to_dict(event: Event) -> dict[str, Any]:
    before = None if event.previous is None else event.previous.value
    return {"type": event.type, **kv_to_dict(event.kv), "prev_value": before}


@expectation("etcd.watched", "", fields("of equals", equals=list_of(_EVENT)))
def watched(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check that the watch has received exactly these events."""
    events = context.backend.etcd.events_of(_watcher(context, argument["of"]))
    found = [_event_to_dict(event) for event in events]
    return UnmetExpectation(Observed(found)) if differs(found, with_leases(context, argument["equals"])) else None


@expectation(
    "etcd.watch_canceled",
    "",
    fields("of", compact_revision=INTEGER),
    reasons={"watch_active": "the watch is still active"},
)
def watch_canceled(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = _watcher(context, argument["of"]).canceled_at
    if not found:
        return UnmetExpectation(failure_reason("watch_active"))
    holds = argument.get("compact_revision", found) == found
    return None if holds else UnmetExpectation(Observed({"compact_revision": found}))


@expectation("etcd.watch_progressed", "", fields("of revision", revision=INTEGER))
def watch_progressed(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = _watcher(context, argument["of"]).progress
    holds = found and argument.get("revision", found) == found
    return None if holds else UnmetExpectation(Observed({"revision": found}))


@expectation("etcd.alarms", "", fields("of equals", equals=TEXT_LIST))
def alarms(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = (context.response(argument).body or {}).get("alarms", [])
    return None if found == sorted(argument["equals"]) else UnmetExpectation(Observed(found))


@expectation("etcd.snapshot", "", fields("of revision", revision=INTEGER))
def snapshot_revision(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    return check_fields(context, argument)


@expectation("etcd.leader_changed", "", TRUE, reasons={"etcd_leader": "member {member} is the leader"})
def leader_changed(context: ScenarioContext, _: Any) -> UnmetExpectation | None:
    etcd = context.backend.etcd
    if etcd.has_new_leader:
        return None
    return UnmetExpectation(
        failure_reason("etcd_leader", member=etcd.leader) if etcd.leader else failure_reason("no_leader")
    )


@expectation(
    "etcd.key",
    "",
    fields(
        "key",
        "value_contains",
        **each("exists has_lease", FLAG),
        **each("create_revision mod_revision", of_type("integer", "string")),
        **each("version lease", INTEGER),
    ),
    reasons={"key_exists": "the key `{key}` exists", "key_missing": "there is no key `{key}`"},
)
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
