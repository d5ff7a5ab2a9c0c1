"""`kubectl wait`: let virtual time pass until a condition holds.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/wait (wait.go, condition.go, json.go, create.go, delete.go).
"""

from collections.abc import Callable

from k8scourse.kube.kubectl.commands import watching
from k8scourse.kube.kubectl.commands.delete import wait_until_gone
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.printers.templates import relaxed_path
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.kubectl.waiting import Waiter, Waiting
from k8scourse.kube.machinery.go_format import go_quote, go_quote_list, go_value
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.events import Events

Check = Callable[[Object], bool]

_TIMED_OUT = "timed out waiting for the condition"
_JSON_PATH_FORM = (
    "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 "
    "or --for=jsonpath='{.status.readyReplicas}'"
)
_JSON_PATH_VALUE = "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3"


def run(session: Session) -> Events:
    """Wait for the specified objects. Raises KubectlError, ApiError or AggregateError."""
    session.reject_flags("local")
    goals = _parse_conditions(session.flag("for"))
    timeout = session.flag("timeout")
    waiter = Waiter(session, None if timeout < 0 else timeout)
    # Wait for creation first, because looking up a missing object would fail.
    if "create" in goals:
        yield from _wait_for_creation(session, waiter)
    result = _builder(session).do()
    # A missing object satisfies `--for=delete`.
    result.ignore_not_found = "delete" in goals
    seen: list[Info] = []

    def wait(info: Info) -> Events:
        seen.append(info)
        # Conditions are checked in sequence, and earlier ones are not rechecked.
        for goal, check in goals.items():
            if goal == "create":
                obj = info.obj or {}
            elif check is None:
                obj = yield from _wait_for_deletion(session, waiter, info)
            else:
                obj = yield from _wait_for_condition(session, waiter, info, goal, check)
            result_printer(session)(obj, "condition met")

    yield from result.visit_waiting(wait)
    # Matching no objects is an error, except when waiting for deletion.
    if not seen and "delete" not in goals:
        raise KubectlError("no matching resources found")


def _builder(session: Session) -> Builder:
    return Builder(
        session,
        words=session.words,
        files=session.flag("filename"),
        recursive=session.flag("recursive"),
        # An empty selector and none are different: with --all everything matches.
        label_selector=session.flag("selector") or ("" if session.flag("all") else None),
        field_selector=session.flag("field-selector"),
        select_all=session.flag("all"),
        all_namespaces=session.flag("all-namespaces"),
        flatten=True,
        latest=True,
    )


def _parse_conditions(texts: list[str]) -> dict[str, Check | None]:
    """Parse the --for conditions in order. `create` and `delete` map to None."""
    goals: dict[str, Check | None] = {}
    for text in texts:
        if text.lower() in ("create", "delete"):
            goals[text.lower()] = None
        elif text.startswith("condition="):
            name, _, value = text.removeprefix("condition=").partition("=")
            # `condition=Ready` means that it is true.
            goals[text] = _condition(name, value or "true")
        elif text.startswith("jsonpath="):
            goals[text] = _json_path(text.removeprefix("jsonpath="))
        else:
            raise KubectlError(f"unrecognized condition: {go_quote(text)}")
    if not goals:
        raise KubectlError(f"unrecognized condition: {go_quote_list([])}")
    return goals


def _condition(name: str, value: str) -> Check:
    def check(obj: Object) -> bool:
        status = obj.get("status") or {}
        for condition in status.get("conditions") or []:
            # Without regard to case, so that `condition=ready` works.
            if condition.get("type", "").casefold() == name.casefold() and "status" in condition:
                generation = obj["metadata"].get("generation")
                observed = condition.get("observedGeneration", status.get("observedGeneration"))
                # The condition is stale: the controller has not observed the latest generation.
                if generation is not None and observed is not None and observed < generation:
                    return False
                return condition["status"].casefold() == value.casefold()
        return False

    return check


def _json_path(text: str) -> Check:
    # `==` is part of a filter such as `[?(@.type=="Ready")]`, not the value separator.
    parts = [part.replace("\0", "==") for part in text.replace("==", "\0").split("=")]
    if len(parts) > 2:
        raise KubectlError(_JSON_PATH_FORM)
    requested = parts[1].strip("'\"") if len(parts) == 2 else None
    if requested == "":
        raise KubectlError(_JSON_PATH_VALUE)
    path = relaxed_path(parts[0])

    def check(obj: Object) -> bool:
        values = path.values(obj)
        if not values:
            return False
        # Several values can't be compared with one.
        if len(values) > 1:
            raise KubectlError("given jsonpath expression matches more than one value")
        if isinstance(values[0], dict | list):
            raise KubectlError("jsonpath leads to a nested object or list which is not supported")
        # Without a value it is enough that the field is there.
        return requested is None or go_value(values[0]).strip() == requested.strip()

    return check


def _wait_for_creation(session: Session, waiter: Waiter) -> Events:
    def created() -> bool:
        infos, errors = _builder(session).do().infos()
        for error in errors:
            # Keep waiting on NotFound, and fail on any other error.
            if not (isinstance(error, ApiError) and error.reason == "NotFound"):
                raise error
        return bool(infos)

    if not (yield from waiter.until(created, lambda: f"the creation of {' '.join(session.words or session.inputs)}")):
        raise KubectlError(_TIMED_OUT)


def _wait_for_deletion(session: Session, waiter: Waiter, info: Info) -> Waiting[Object]:
    obj = info.obj or {}
    # The uid, so that a new object of the same name doesn't keep the command waiting.
    if not (yield from wait_until_gone(session, waiter, info, obj["metadata"].get("uid", ""))):
        raise _timeout_error(session, info)
    return obj


def _wait_for_condition(session: Session, waiter: Waiter, info: Info, goal: str, check: Check) -> Waiting[Object]:
    """Wait until *check* passes and return the object. Raises KubectlError or ApiError."""
    # --timeout=0 checks once without waiting.
    if session.flag("timeout") == 0:
        found = session.api.get(info.resource, info.namespace, info.name)
        if check(found):
            return found
        raise _timeout_error(session, info)
    stream, latest = watching.follow(session, info), info.obj or {}

    def holds() -> bool:
        nonlocal latest
        for event in stream.poll():
            # A deleted object may be recreated.
            if event["type"] != "DELETED":
                latest = event["object"]
                if check(latest):
                    return True
        return False

    if not (yield from waiter.until(holds, lambda: f"{goal} on {info.label}")):
        raise _timeout_error(session, info)
    return latest


def _timeout_error(session: Session, info: Info) -> KubectlError:
    if session.flag("timeout") == 0:
        return KubectlError(f"condition not met for {info.label}")
    return KubectlError(f"{_TIMED_OUT} on {info.label}")
