"""Reading, writing and watching keys (etcdctl/ctlv3/command: get, put, del, txn, watch, compaction)."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NoReturn

from k8scourse.kube.etcd.errors import COMPACTED
from k8scourse.kube.etcd.requests import (
    ALL,
    Compare,
    Delete,
    DeleteResponse,
    KeyRange,
    KeyValuePair,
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
from k8scourse.kube.etcd.watcher import Event, Watcher
from k8scourse.kube.etcdctl import printing
from k8scourse.kube.etcdctl.command_line import (
    BAD_ARGUMENTS,
    BAD_FEATURE,
    FAILED,
    INTERRUPTED,
    INVALID_INPUT,
    Arguments,
    CommandError,
    UsageError,
    parse,
    program,
)
from k8scourse.kube.etcdctl.commands.programs import execute
from k8scourse.kube.etcdctl.session import Fields, Session, parse_int
from k8scourse.kube.machinery.go_format import go_quote

_SORT = {"": "key", "CREATE": "create", "KEY": "key", "MODIFY": "mod", "VALUE": "value", "VERSION": "version"}
_TARGETS = {"ver": "version", "c": "create", "m": "mod", "val": "value"}
_COMPARISON = re.compile(r'\s*("(?:[^"\\]|\\.)*")\)\s*(\S+)\s+("(?:[^"\\]|\\.)*").*')
_OPERATORS = ("=", "!=", "<", ">")
_WORD = re.compile(r""""(?:[^"\\]|\\.)*"|'[^']*'|[^'"\s]\S*[^'"\s]?""")
CONFLICTING_RANGE_FLAGS = "`--prefix` and `--from-key` cannot be set at the same time, choose one"
TOO_MANY = "too many arguments, only accept one argument when `--prefix` or `--from-key` is set"


def _fail(message: str, exit_code: int = BAD_ARGUMENTS) -> NoReturn:
    raise CommandError(message, exit_code)


# Responses


def show(session: Session, response: Response, *, value_only: bool = False) -> None:
    """Print the response to a key-value request."""
    session.show(
        printing.format_simple(response, value_only=value_only, is_hex=session.is_hex),
        printing.response_to_dict(response, {**session.header(), "revision": response.revision}),
        [*session.header_fields({**session.header(), "revision": response.revision}), *_fields(session, response)],
    )


def _fields(session: Session, response: Response) -> Iterator[tuple[str, Any]]:
    def pair(kv: KeyValuePair, prefix: str = "") -> Fields:
        return printing.pair_fields(kv, prefix, session.lease_text(kv.lease))

    if isinstance(response, RangeResponse):
        for kv in response.kvs:
            yield from pair(kv)
        yield from (("More", response.more), ("Count", response.count))
    elif isinstance(response, PutResponse) and response.prev_kv is not None:
        yield from pair(response.prev_kv, "Prev")
    elif isinstance(response, DeleteResponse):
        yield "Deleted", response.deleted
        for kv in response.prev_kvs:
            yield from pair(kv, "Prev")
    elif isinstance(response, TxnResponse):
        yield "Succeeded", response.succeeded
        for one in response.responses:
            yield from session.header_fields(
                {"cluster_id": 0, "member_id": 0, "revision": one.revision, "raft_term": 0}
            )
            yield from _fields(session, one)


# Requests


def _keys(arguments: Arguments, command: str) -> KeyRange:
    words = arguments.words
    if len(words) < 1:
        _fail(f"{command} command needs one argument as key and an optional argument as range_end")
    prefix, from_key = arguments["prefix"], arguments["from-key"]
    if prefix and from_key:
        _fail(CONFLICTING_RANGE_FLAGS)
    if len(words) > 1 and (prefix or from_key):
        _fail(TOO_MANY)
    key = words[0]
    if prefix:
        return KeyRange(key or ALL, prefix_end(key))
    return KeyRange(key or ALL, ALL) if from_key else KeyRange(key, words[1] if len(words) > 1 else "")


def _range(arguments: Arguments) -> Range:
    keys = _keys(arguments, "get")
    if arguments["keys-only"] and arguments["count-only"]:
        _fail("`--keys-only` and `--count-only` cannot be set at the same time, choose one")
    serializable = is_serializable(arguments["consistency"])
    order, target = arguments["order"].upper(), arguments["sort-by"].upper()
    if order not in ("", "ASCEND", "DESCEND"):
        _fail(f"bad sort order {arguments['order']}", BAD_FEATURE)
    if target not in _SORT:
        _fail(f"bad sort target {arguments['sort-by']}", BAD_FEATURE)
    bounds = {
        f"{end}_{kind}_revision": max(arguments[f"{end}-{short}-rev"], 0)
        for kind, short in (("create", "create"), ("mod", "mod"))
        for end in ("min", "max")
    }
    for kind, name in (("create", "Create"), ("mod", "Mod")):
        low, high = bounds[f"min_{kind}_revision"], bounds[f"max_{kind}_revision"]
        if 0 < high < low:
            _fail(f"getMin{name}Rev(={low}) > getMax{name}Rev(={high})", BAD_FEATURE)
    return Range(
        keys,
        revision=max(arguments["rev"], 0),
        limit=arguments["limit"],
        sort_by=_SORT[target],
        descending=order == "DESCEND",
        keys_only=arguments["keys-only"],
        count_only=arguments["count-only"],
        serializable=serializable,
        **bounds,
    )


def is_serializable(consistency: str) -> bool:
    """Whether a read may be answered by one member alone (--consistency=s)."""
    if consistency not in ("l", "s"):
        _fail(f'unknown consistency flag "{consistency}"', BAD_FEATURE)
    return consistency == "s"


def _put_request(arguments: Arguments) -> Put:
    words, ignores = arguments.words, arguments["ignore-value"]
    missing = "put command needs 1 argument and input from stdin or 2 arguments"
    if len(words) < 1:
        _fail(missing)
    if ignores and len(words) > 1:
        _fail("put command needs only 1 argument when 'ignore-value' is set")
    value = "" if ignores else words[1] if len(words) > 1 else arguments.stdin
    if not ignores and len(words) < 2 and not value:
        _fail(missing)
    lease = parse_int(arguments["lease"], "bad lease ID ({}), expecting ID in Hex")
    return Put(words[0], value, lease, arguments["prev-kv"], ignores, arguments["ignore-lease"])


def get(session: Session) -> None:
    response = session.etcd.read(_range(session.arguments), session.caller)
    if session["count-only"] and session.form != printing.FIELDS:
        _fail("--count-only is only for `--write-out=fields`")
    if session["print-value-only"] and session.form != printing.SIMPLE:
        _fail("print-value-only is only for `--write-out=simple`")
    show(session, response, value_only=session["print-value-only"])


def put(session: Session) -> None:
    show(session, session.etcd.execute(_put_request(session.arguments), session.caller))


def delete(session: Session) -> None:
    """Delete keys. Since 3.6, `del A B` warns about a two-second delay unless --range is set."""
    arguments = session.arguments
    keys = _delete_range(arguments)
    if len(arguments.words) == 2 and not arguments["range"]:
        first, last = map(go_quote, arguments.words)
        session.terminal.err(
            f"Warning: Keys between {first} and {last} will be deleted. Please interrupt the command within next 2 "
            "seconds to cancel. You can provide `--range` flag to avoid the delay.\n"
        )
    show(session, session.etcd.execute(Delete(keys, arguments["prev-kv"]), session.caller))


def _delete_range(arguments: Arguments) -> KeyRange:
    if len(arguments.words) > 2:
        _fail("del command needs one argument as key and an optional argument as range_end")
    return _keys(arguments, "del")


def compact(session: Session) -> None:
    (text,) = session.require_args(1, "compaction command needs 1 argument")
    revision = parse_int(text, base=10, exit_code=FAILED)
    session.etcd.compact(revision, session.caller)
    session.terminal.line(f"compacted revision {revision}")


# Transactions


def txn(session: Session) -> None:
    """Run a transaction from standard input: comparisons, success and failure blocks, each ended by a blank line."""
    lines = iter(session.arguments.stdin.splitlines())

    def block(prompt: str) -> Iterator[str]:
        if session["interactive"]:
            session.terminal.line(prompt)
        for line in lines:
            if not line.strip():
                return
            yield line.strip()
        raise CommandError("EOF", INVALID_INPUT, "each of the three blocks ends with an empty line")

    compares = tuple(_comparison(line) for line in block("compares:"))
    then = tuple(_operation(line) for line in block("success requests (get, put, del):"))
    otherwise = tuple(_operation(line) for line in block("failure requests (get, put, del):"))
    show(session, session.etcd.execute(Txn(compares, then, otherwise), session.caller))


def _comparison(line: str) -> Compare:
    target, bracket, rest = line.partition("(")
    if not bracket:
        _fail(f"malformed comparison: {line}", INVALID_INPUT)
    match = _COMPARISON.fullmatch(rest)
    if match is None:
        _fail(f"malformed comparison: {line}", INVALID_INPUT)
    key, operator, value = json.loads(match[1]), match[2], json.loads(match[3])
    target = _TARGETS.get(target, target)
    if target not in ("version", "create", "mod", "value", "lease"):
        _fail(f"malformed comparison: {line} (unknown target {target})", INVALID_INPUT)
    if target == "lease":
        raise CommandError("panic: bad value", 2, "etcdctl 3.6 can't compare leases, though etcd can")
    if operator not in _OPERATORS:
        raise CommandError("panic: Unknown result op", 2, f"valid operators: {' '.join(_OPERATORS)}")
    try:
        requested = value if target == "value" else parse_int(value, base=10)
    except CommandError:
        raise CommandError(f"invalid txn compare request: {line}", INVALID_INPUT) from None
    return Compare(KeyRange(key), target, operator, requested)


def _operation(line: str) -> Operation:
    words = [_unquote(word) for word in _WORD.findall(line)]
    if len(words) < 2:
        _fail(f"invalid txn compare request: {line}", INVALID_INPUT)
    verb, *rest = words
    known = {"put": _put_request, "get": _range, "del": lambda found: Delete(_delete_range(found), found["prev-kv"])}
    try:
        if verb in known:
            return known[verb](parse(rest, program("etcdctl").commands[(verb,)].flags))
    except UsageError:
        pass
    return _fail(f"invalid txn request: {line}", INVALID_INPUT)


def _unquote(word: str) -> str:
    if word.startswith('"'):
        return json.loads(word)
    return word[1:-1] if word.startswith("'") else word


# Watches


def watch(session: Session) -> None:
    """Print the events since --rev and exit. The real command would keep waiting."""
    if session["interactive"]:
        _watch_interactively(session)
        return
    _watch(session, session.arguments)


def _watch(session: Session, arguments: Arguments) -> Watcher:
    command = arguments.program or ()
    words = arguments.words[: len(arguments.words) - len(command)]
    if arguments.program == ():
        _fail("bad number of arguments (found separator --, but no commands)")
    if not words:
        _fail("bad number of arguments")
    if len(words) == 2 and arguments["prefix"]:
        _fail("`range_end` and `--prefix` are mutually exclusive")
    words = words[:2] if len(words) == 2 else words[:1]  # with three arguments, etcdctl ignores the second
    keys = _keys(Arguments(words, {**arguments.flags, "from-key": False}), "watch")
    etcd = session.etcd
    watcher = etcd.watch(keys, start=arguments["rev"], prev_kv=arguments["prev-kv"], caller=session.caller)
    events = etcd.events_of(watcher)
    etcd.watchers.remove(watcher)
    if events:
        _show_events(session, events)
    for event in events if command else ():
        _exec_for_event(session, command, event)
    if watcher.canceled_at:
        session.terminal.err(f"watch was canceled ({COMPACTED[1]})\n")
        raise CommandError("watch is canceled by the server", INTERRUPTED)
    return watcher


def _exec_for_event(session: Session, command: Sequence[str], event: Event) -> None:
    """Run *command* with the event in its environment variables."""
    values = {"EVENT_TYPE": event.type, "KEY": event.kv.key, "VALUE": event.kv.value}
    variables = {f"ETCD_WATCH_{name}": go_quote(text) for name, text in values.items()}
    code = execute(session, command, {"ETCD_WATCH_REVISION": str(session.etcd.store.revision), **variables})
    if code:
        words = " ".join(map(go_quote, command))
        session.terminal.err(f"command [{words}] error (exit status {code})\n")
        raise CommandError("", FAILED)


def _show_events(session: Session, events: list[Event]) -> None:
    lines, fields, plain = "", list[tuple[str, Any]](session.header_fields(session.header())), list[Mapping[str, Any]]()
    for event in events:
        before = [event.previous] if event.previous is not None else []
        lines += f"{event.type}\n{printing.pair_lines((*before, event.kv), is_hex=session.is_hex)}"
        fields.append(("Type", printing.Unquoted(event.type)))
        for kv, prefix in (*((kv, "Prev") for kv in before), (event.kv, "")):
            fields += printing.pair_fields(kv, prefix, session.lease_text(kv.lease))
        shown: dict[str, Any] = {"type": 1} if event.type == "DELETE" else {}
        if event.previous is not None:
            shown["prev_kv"] = printing.pair_to_dict(event.previous)
        plain.append({**shown, "kv": printing.pair_to_dict(event.kv)})
    rest = {"CompactRevision": 0, "Canceled": False, "Created": False}
    session.show(lines, {"Header": session.header(), "Events": plain, **rest}, fields)


def _watch_interactively(session: Session) -> None:
    flags = program("etcdctl").commands[("watch",)].flags
    for line in session.arguments.stdin.splitlines():
        words = [_unquote(word) for word in _WORD.findall(line)]
        if words[:1] == ["watch"] and len(words) > 1:
            _watch(session, parse(words[1:], flags))
        elif words == ["progress"]:
            session.terminal.line(f"progress notify: {session.etcd.store.revision}")
        else:
            why = "(watch and progress supported)" if not words else "(command type or key is not provided)"
            why = why if words[:1] in ([], ["watch"]) else "(only support watch)"
            session.terminal.err(f"Invalid command {line} {why}\n")
    raise CommandError("error reading watch request line: EOF", INVALID_INPUT)


COMMANDS = {
    ("get",): get,
    ("put",): put,
    ("del",): delete,
    ("txn",): txn,
    ("compaction",): compact,
    ("watch",): watch,
}
