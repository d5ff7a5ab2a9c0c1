"""Actions and expectations for the etcd client API (see docs/keywords.md)."""

from collections.abc import Callable, Mapping
from typing import Any

from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.leases import SECOND
from k8scourse.kube.etcd.raft.types import NO_NODE
from k8scourse.kube.etcd.requests import (
    ALL,
    DeleteResponse,
    KeyRange,
    KeyValuePair,
    LeaseResponse,
    Put,
    PutResponse,
    Range,
    RangeResponse,
    Response,
    TxnResponse,
    prefix_end,
)
from k8scourse.kube.etcd.service import Caller, Etcd
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.schemas import (
    COUNT,
    DURATION,
    FLAG,
    INTEGER,
    INTEGER_LIST,
    MAPPING,
    TEXT,
    TEXT_LIST,
    TEXT_OR_TEXTS,
    choice,
    each,
    either,
    fields,
    list_of,
    of_type,
    one_field_of,
)
from k8scourse.scenario.values import as_list, is_one_of, matches_subset, nanoseconds
from k8scourse.scenario.wording import etcd as wording

Argument = Mapping[str, Any]

MEMBER = either(INTEGER, INTEGER_LIST, choice("leader", "last"))
LEASE = of_type("integer", "string")
RANGE = {**each("key range_end", TEXT), **each("prefix from_key all", FLAG)}
PUT = fields(
    "key", "value as", value_bytes=COUNT, lease=LEASE, **each("prev_kv ignore_value ignore_lease", FLAG), member=MEMBER
)
_SORT = [choice("key", "version", "create", "mod", "value"), choice("ascend", "descend")]
GET = fields(
    "",
    "as",
    **RANGE,
    limit=COUNT,
    sort={"type": "array", "prefixItems": _SORT, "minItems": 2, "maxItems": 2},
    **each("keys_only count_only serializable", FLAG),
    **each("revision min_mod_revision max_mod_revision min_create_revision max_create_revision", INTEGER),
    member=MEMBER,
)
_PAIR = fields("", "key value", **each("create_revision mod_revision version", INTEGER), lease=LEASE)
_RESULT = one_field_of(
    put=MAPPING,
    get=fields(count=COUNT, kvs=list_of(_PAIR), more=FLAG),
    delete=fields(deleted=COUNT),
    txn=fields(succeeded=FLAG),
)


def saved_state(context: ScenarioContext, kind: str) -> dict[str, Any]:
    return context.found.setdefault(f"etcd.{kind}", {})


def member_numbers(etcd: Etcd, argument: Any) -> list[int]:
    """Resolve an argument to member numbers. `last` is the most recently added member."""
    found: list[int] = []
    for one in as_list(argument):
        if one == "leader" and etcd.leader == NO_NODE:
            raise UndefinedNameError("etcd has no leader now")
        number = etcd.leader if one == "leader" else max(etcd.members) if one == "last" else one
        found.append(number)
    return found


def caller_of(context: ScenarioContext, argument: Argument) -> Caller:
    user = saved_state(context, "login").get("user", "")
    if "member" not in argument:
        return Caller(user)
    return Caller(user, member_numbers(context.backend.etcd, argument["member"])[0])


def lease_id(context: ScenarioContext, argument: Any) -> int:
    """Return the ID of a lease given by ID or by name."""
    if isinstance(argument, int):
        return argument
    leases = saved_state(context, "leases")
    if argument not in leases:
        raise UndefinedNameError(f"no lease is named {argument}")
    return leases[argument]


# Responses


def capture_response(send: Callable[[], Any]) -> ActionResponse:
    try:
        given = send()
    except EtcdError as error:
        return ActionResponse(ok=False, status={"code": error.code, "message": error.message})
    return ActionResponse(ok=True, body=_response_to_dict(given) if isinstance(given, Response) else given)


def _response_to_dict(answer: Response) -> dict[str, Any]:
    """Convert a response to a dict with the keys that `etcd.response` uses."""
    found: dict[str, Any] = {"revision": answer.revision}
    if isinstance(answer, RangeResponse):
        kvs = [kv_to_dict(kv) for kv in answer.kvs]
        found |= {"kvs": kvs, "keys": [kv.key for kv in answer.kvs], "count": answer.count, "more": answer.more}
    elif isinstance(answer, PutResponse):
        found["prev_kv"] = None if answer.prev_kv is None else kv_to_dict(answer.prev_kv)
    elif isinstance(answer, DeleteResponse):
        found |= {"deleted": answer.deleted, "prev_kvs": [kv_to_dict(kv) for kv in answer.prev_kvs]}
    elif isinstance(answer, TxnResponse):
        found |= {"succeeded": answer.succeeded, "responses": [_operation_to_dict(one) for one in answer.responses]}
    elif isinstance(answer, LeaseResponse):
        found |= {"ttl": answer.ttl, "granted_ttl": answer.granted_ttl, "lease_keys": list(answer.keys)}
        found["lease"] = answer.id
    return found


def _operation_to_dict(answer: Response) -> dict[str, Any]:
    names = {RangeResponse: "get", PutResponse: "put", DeleteResponse: "delete", TxnResponse: "txn"}
    return {names[type(answer)]: _response_to_dict(answer)}


def kv_to_dict(kv: KeyValuePair) -> dict[str, Any]:
    revisions = {"create_revision": kv.create_revision, "mod_revision": kv.mod_revision, "version": kv.version}
    return {"key": kv.key, "value": kv.value, **revisions, "lease": kv.lease}


# Requests


def key_range(argument: Argument) -> KeyRange:
    if argument.get("all"):
        return KeyRange(ALL, ALL)
    key = argument.get("key", "")
    if argument.get("prefix"):
        return KeyRange(key or ALL, prefix_end(key))
    return KeyRange(key, ALL if argument.get("from_key") else argument.get("range_end", ""))


def range_request(argument: Argument) -> Range:
    by, order = argument.get("sort") or ("key", "ascend")
    names = ("revision", "limit", "keys_only", "count_only", "serializable")
    bounds = ("min_mod_revision", "max_mod_revision", "min_create_revision", "max_create_revision")
    given = {name: argument[name] for name in (*names, *bounds) if name in argument}
    return Range(key_range(argument), sort_by=by, descending=order == "descend", **given)


def put_request(context: ScenarioContext, argument: Argument) -> Put:
    value = "x" * argument["value_bytes"] if "value_bytes" in argument else argument.get("value", "")
    lease = lease_id(context, argument.get("lease", 0))
    given = {name: argument[name] for name in ("prev_kv", "ignore_value", "ignore_lease") if name in argument}
    return Put(argument["key"], value, lease, **given)


@action("etcd.put", '{key: a, value: "1", as: p}', PUT, has_response=True)
def put(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Writes a key to etcd."""
    return capture_response(
        lambda: context.backend.etcd.execute(put_request(context, argument), caller_of(context, argument))
    )


@action("etcd.get", "{key: /registry/pods/, prefix: true, as: g}", GET, has_response=True)
def get(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Reads keys from etcd. `member` chooses the member that is asked."""
    return capture_response(lambda: context.backend.etcd.execute(range_request(argument), caller_of(context, argument)))


@action(
    "etcd.fill",
    "{key: big, bytes: 1000000, max: 60, as: full}",
    fields("key bytes max", "as", bytes=COUNT, max=COUNT),
    has_response=True,
)
def fill(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Writes a value of this size until etcd rejects it, at most `max` times."""
    request = Put(argument["key"], "x" * argument["bytes"])
    answer = ActionResponse(ok=True)
    for _ in range(argument["max"]):
        answer = capture_response(lambda: context.backend.etcd.execute(request, caller_of(context, {})))
        if not answer.ok:
            break
    return answer


# Members


@action("etcd.stop", "{member: [2, 3]}", fields("member", member=MEMBER), has_response=True)
def stop(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Stops these members of etcd, or the `leader`."""
    etcd = context.backend.etcd
    etcd.stop(*member_numbers(etcd, argument["member"]))
    return ActionResponse(ok=True)


@action("etcd.start", "{member: [2, 3]}", fields("member", member=MEMBER), has_response=True)
def start(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Starts these members of etcd again."""
    etcd = context.backend.etcd
    etcd.start(*member_numbers(etcd, argument["member"]))
    return ActionResponse(ok=True)


@action(
    "etcd.member_add",
    '{peer_urls: ["http://m4:2380"], learner: true}',
    fields("peer_urls", "as", peer_urls=TEXT_LIST, learner=FLAG),
    has_response=True,
)
def member_add(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Adds a member to etcd."""
    learner, caller = bool(argument.get("learner")), caller_of(context, {})
    return capture_response(
        lambda: {"id": context.backend.etcd.add_member(argument["peer_urls"], learner=learner, caller=caller).id}
    )


@action("etcd.member_list", "{as: m}", fields("", "as"), has_response=True)
def member_list(context: ScenarioContext, _: Argument) -> ActionResponse:
    """Lists the members of etcd."""
    members = context.backend.etcd.members.values()
    return ActionResponse(
        ok=True, body={"count": len(members), "learners": sum(member.is_learner for member in members)}
    )


# Expectations


def differs(found: Any, expected: Any) -> bool:
    """Return whether *found* fails to match *expected*. Mappings may have extra keys; lists must have equal length."""
    if isinstance(expected, Mapping) and isinstance(found, Mapping):
        return any(name not in found or differs(found[name], value) for name, value in expected.items())
    if isinstance(expected, list) and isinstance(found, list):
        return len(expected) != len(found) or any(map(differs, found, expected, strict=False))
    return not matches_subset(found, expected)


def with_leases(context: ScenarioContext, value: Any) -> Any:
    """Return *value* with lease names replaced by lease IDs."""
    if isinstance(value, Mapping):
        changed = {name: with_leases(context, item) for name, item in value.items()}
        if isinstance(changed.get("lease"), str):
            changed["lease"] = lease_id(context, changed["lease"])
        return changed
    return [with_leases(context, item) for item in value] if isinstance(value, list) else value


@expectation(
    "etcd.response",
    '{of: g, count: 1, kvs: [{key: a, value: "1"}]}',
    fields(
        "of",
        revision=INTEGER,
        **each("count deleted", COUNT),
        **each("more succeeded", FLAG),
        **each("keys lease_keys", TEXT_LIST),
        **each("kvs prev_kvs", list_of(_PAIR)),
        prev_kv=either(_PAIR, {"type": "null"}),
        responses=list_of(_RESULT),
        **each("ttl granted_ttl", DURATION),
    ),
    words=wording.response,
    is_symptom=True,
)
def response(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """An earlier request to etcd got this response."""
    answer = context.response(argument)
    if not answer.ok:
        return UnmetExpectation(failure_reason("etcd_rejected", error=answer.message))
    expected = {name: value for name, value in argument.items() if name != "of"}
    for name in ("ttl", "granted_ttl"):
        if name in expected:
            expected[name] = nanoseconds(expected[name]) // SECOND
    if "lease_keys" in expected:
        expected["lease_keys"] = sorted(expected["lease_keys"])
    found = answer.body or {}
    if not differs(found, with_leases(context, expected)):
        return None
    return UnmetExpectation(Observed({name: found.get(name) for name in expected}))


@expectation("etcd.ok", "{of: p}", fields("of"), words=wording.ok, is_symptom=True)
def ok(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """An earlier request to etcd succeeded."""
    answer = context.response(argument)
    return None if answer.ok else UnmetExpectation(failure_reason("etcd_rejected", error=answer.message))


@expectation("etcd.error", "{of: p, code: Unavailable}", fields("of", "code", message=TEXT_OR_TEXTS), is_symptom=True)
def error(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """An earlier request to etcd failed, with any `code` and `message` that you give."""
    answer = context.response(argument)
    if answer.ok:
        return UnmetExpectation(failure_reason("request_succeeded"))
    status = answer.status or {}
    fits = argument.get("code", status["code"]) == status["code"]
    if fits and ("message" not in argument or is_one_of(status["message"], argument["message"])):
        return None
    return UnmetExpectation(Observed(status))


def check_fields(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = context.response(argument)
    if not answer.ok:
        return UnmetExpectation(failure_reason("etcd_rejected", error=answer.message))
    found = {name: answer.body[name] for name in argument if name != "of"}
    return None if all(argument[name] == value for name, value in found.items()) else UnmetExpectation(Observed(found))


@expectation(
    "etcd.members",
    "{of: m, count: 4, learners: 1}",
    fields("of", count=COUNT, learners=COUNT),
    words=wording.members,
    is_symptom=True,
)
def member_count(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """An earlier `etcd.member_list` found this many members."""
    return check_fields(context, argument)
