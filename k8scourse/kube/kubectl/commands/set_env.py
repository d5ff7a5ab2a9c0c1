"""`kubectl set env`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/set/set_env.go.
"""

import re
from dataclasses import dataclass

from k8scourse.kube.kubectl import changes, environment
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.pod_templates import matches_wildcard, with_containers, with_pod_spec
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object

_NOT_IN_NAMES = re.compile(r"[^a-zA-Z0-9_]")
"""Characters replaced when a key such as `log.level` becomes the variable LOG_LEVEL."""
_SOURCES = {"Secret": "secretKeyRef", "ConfigMap": "configMapKeyRef"}


@dataclass(frozen=True, slots=True)
class _EnvChange:
    variables: list[Object]
    removed: list[str]


def run(session: Session) -> None:
    """Set, remove or list environment variables. Raises KubectlError, ApiError or AggregateError."""
    if session.flag("all") and session.flag("selector"):
        raise KubectlError(changes.ALL_AND_SELECTOR)
    resources, words = environment.split_env_args(session.words)
    session.dry_run()
    _validate(session, resources)
    variables, removed = environment.parse([*session.flag("env"), *words], session.stdin)
    variables += _from_resource(session)
    # The prefix also applies to explicitly specified variables.
    variables = [{**each, "name": session.flag("prefix") + each["name"]} for each in variables]
    infos = changes.find(session, resources)
    change = _EnvChange(variables, removed)
    if session.flag("list"):
        for info in infos:
            _list_variables(session, info.obj or {}, change)
        return
    failure = "failed to patch env update to pod template:"
    mutate = _mutation(session, change)
    errors = changes.patch_each(session, infos, mutate, "env updated", failure)
    raise_all(errors)


def _validate(session: Session, resources: list[str]) -> None:
    if session.flag("local") and session.dry_run() == "server":
        raise KubectlError(changes.LOCAL_AND_SERVER)
    if not session.inputs and not resources:
        raise KubectlError(changes.NO_RESOURCES)
    if session.flag("list") and session.flag("output"):
        raise KubectlError("--list and --output may not be specified together")
    if session.flag("keys") and not session.flag("from"):
        raise KubectlError("when specifying --keys, a configmap or secret must be provided with --from")


def _from_resource(session: Session) -> list[Object]:
    """Return a variable for each key of the --from object.

    The variables reference the keys instead of copying their values.
    """
    if not session.flag("from"):
        return []
    requested, variables = session.flag("keys"), []
    for info in changes.find(session, [session.flag("from")]):
        obj = info.obj or {}
        # Other kinds have no keys to refer to.
        field = _SOURCES.get(obj["kind"]) if obj["apiVersion"] == "v1" else None
        if field is None:
            raise KubectlError("unsupported resource specified in --from")
        # Sort for determinism. Go's map order is random.
        for key in sorted(obj.get("data") or {}):
            if not requested or key in requested:
                source = {field: {"key": key, "name": info.name}}
                variables.append({"name": _variable_name(session, key), "valueFrom": source})
    return variables


def _variable_name(session: Session, key: str) -> str:
    name = _NOT_IN_NAMES.sub("_", key).upper()
    if name != key:
        session.terminal.warn(f"key {key} transferred to {name}")
    return name


def _mutation(session: Session, change: _EnvChange) -> changes.Mutate:
    pattern = session.flag("containers")

    def mutate(obj: Object) -> Object:
        def update(spec: Object) -> Object:
            changed, count = with_containers(
                spec, lambda name: matches_wildcard(name, pattern), lambda each: _with_variables(session, each, change)
            )
            # Not an error: with several workloads some may not have the container.
            if not count:
                _warn_no_matching_containers(session, obj)
            return changed

        return with_pod_spec(obj, update)

    return mutate


def _warn_no_matching_containers(session: Session, obj: Object) -> None:
    subject = f"{obj['kind']}/{obj['metadata']['name']}"
    session.terminal.warn(f"{subject} does not have any containers matching {go_quote(session.flag('containers'))}")


def _with_variables(session: Session, container: Object, change: _EnvChange) -> Object:
    present = container.get("env") or []
    if not session.flag("overwrite"):
        _check_overwrites(present, change.variables)
    variables = environment.update_env(present, change.variables, change.removed)
    # Go leaves out an empty list.
    kept = {field: value for field, value in container.items() if field != "env"}
    return {**container, "env": variables} if variables else kept


def _check_overwrites(present: list[Object], variables: list[Object]) -> None:
    # Iterate in reverse so that the first duplicate wins.
    values = {each["name"]: each.get("value", "") for each in reversed(present)}
    for variable in variables:
        name = variable["name"]
        if name in values and values[name] != variable.get("value", ""):
            raise KubectlError(f"'{name}' already has a value ({values[name]}), and --overwrite is false")


def _list_variables(session: Session, obj: Object, change: _EnvChange) -> None:
    """Print the variables of the matching containers, ignoring errors as upstream does.

    The change is applied only to a local copy.
    """
    pattern = session.flag("containers")
    title = f"# {obj['kind']} {obj['metadata']['name']}, container "

    def print_container(container: Object) -> Object:
        changed = _with_variables(session, container, change)
        session.terminal.line(title + changed["name"])
        # Group the affected variables by error, and print each error once.
        errors: dict[str, list[str]] = {}
        for variable in changed.get("env") or []:
            session.terminal.line(_line(session, variable, obj, changed, errors))
        for text in sorted(f"error retrieving reference for {', '.join(sorted(errors[e]))}: {e}" for e in errors):
            session.terminal.err(text + "\n")
        return changed

    def update(spec: Object) -> Object:
        changed, count = with_containers(spec, lambda name: matches_wildcard(name, pattern), print_container)
        if not count:
            _warn_no_matching_containers(session, obj)
        return changed

    try:
        with_pod_spec(obj, update)
    except KubectlError:
        return


def _line(session: Session, variable: Object, obj: Object, container: Object, errors: dict[str, list[str]]) -> str:
    name, source = variable["name"], variable.get("valueFrom")
    if source is None:
        return f"{name}={variable.get('value', '')}"
    if session.flag("resolve"):
        try:
            return f"{name}={environment.resolve(session, source, obj, container)}"
        except KubectlError as error:
            errors.setdefault(error.message, []).append(name)
    # What can't be resolved is still shown as a reference.
    return f"# {name} from {environment.reference_text(source)}"
