"""`kubectl label` and `kubectl annotate`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/label/label.go, cmd/annotate/annotate.go and cmd/util/helpers.go
(GetResourcesAndPairs, ParsePairs).
"""

from dataclasses import dataclass
from typing import Any

from k8scourse.kube.apiserver.request import MERGE_PATCH
from k8scourse.kube.kubectl.change_cause import ANNOTATION as CHANGE_CAUSE
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.changes import LOCAL_AND_SERVER, send
from k8scourse.kube.kubectl.changes import NO_RESOURCES as _NO_RESOURCES
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import names
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.merge_patch import create_merge_patch

_FILE_NAMES = {"annotation": ("rsrc.yaml", "rsrc.json"), "label": ("pod.yaml", "pod.json")}
"""The example file names in kubectl's messages about --local."""


@dataclass(frozen=True, slots=True)
class MetadataChange:
    """The keys to set and remove."""

    field: str
    """labels or annotations."""
    word: str
    """label or annotation."""
    values: dict[str, str]
    removed: list[str]


def run(session: Session) -> None:
    """Update labels or annotations. Raises KubectlError, ApiError, or AggregateError."""
    is_label = session.command.endswith("label")
    local = session.flag("local")
    word = "label" if is_label else "annotation"
    resources, pairs = resources_and_pairs(session.words, word)
    change = _parse_labels(pairs) if is_label else _parse_annotations(pairs)
    _validate(session, resources, change, session.dry_run())
    result = Builder(
        session,
        words=resources,
        files=session.inputs,
        recursive=session.flag("recursive"),
        label_selector=session.flag("selector"),
        field_selector=session.flag("field-selector"),
        all_namespaces=session.flag("all-namespaces"),
        allow_empty_selector=session.flag("all"),
        flatten=True,
        latest=not local,
    ).do()
    if session.flag("resource-version") and not result.single:
        raise KubectlError("--resource-version may only be used with a single resource")
    if session.flag("list"):
        return result.visit(lambda info: _list(session, info, change, single=result.single))
    return result.visit(lambda info: _update(session, info, change))


def _validate(session: Session, resources: list[str], change: MetadataChange, dry_run: str) -> None:
    if change.word == "label" and session.flag("list") and session.flag("output"):
        raise KubectlError("--list and --output may not be specified together")
    if session.flag("all") and session.flag("selector"):
        raise KubectlError("cannot set --all and --selector at the same time")
    if session.flag("all") and session.flag("field-selector"):
        raise KubectlError("cannot set --all and --field-selector at the same time")
    if session.flag("local"):
        _validate_local(session, resources, _FILE_NAMES[change.word], dry_run)
    elif not resources and not session.inputs:
        raise KubectlError(_NO_RESOURCES)
    if not change.values and not change.removed and not session.flag("list"):
        raise KubectlError(f"at least one {change.word} update is required")
    both = [key for key in change.removed if key in change.values]
    if both and change.word == "label":
        raise KubectlError("can not both modify and remove a label in the same command")
    if both:
        raise KubectlError(
            "can not both modify and remove the following annotation(s) in the same command: " + ", ".join(both)
        )


def _validate_local(session: Session, resources: list[str], files: tuple[str, str], dry_run: str) -> None:
    if dry_run == "server":
        raise KubectlError(LOCAL_AND_SERVER)
    examples = "-f {} or --filename={}".format(*files)
    if resources:
        raise KubectlError(f"can only use local files by {examples} when --local=true is set")
    if not session.inputs:
        raise KubectlError(f"one or more files must be specified as {examples}")


def resources_and_pairs(words: list[str], word: str) -> tuple[list[str], list[str]]:
    """Split arguments into resources and `key=value` or `key-` pairs (cmdutil.GetResourcesAndPairs)."""
    resources: list[str] = []
    pairs: list[str] = []
    for each in words:
        # `=x` names no key, and a lone `-` means standard input.
        is_pair = ("=" in each and not each.startswith("=")) or (each.endswith("-") and each != "-")
        if is_pair:
            pairs.append(each)
        elif pairs:
            raise KubectlError(f"all resources must be specified before {word} changes: {each}")
        else:
            resources.append(each)
    return resources, pairs


def _parse_labels(pairs: list[str]) -> MetadataChange:
    change = MetadataChange("labels", "label", {}, [])
    # Unlike an annotation a label can't hold another `=`.
    for pair in pairs:
        if "=" not in pair:
            change.removed.append(pair[:-1])
            continue
        parts = pair.split("=")
        if len(parts) != 2:
            raise KubectlError(f"invalid label spec: {pair}")
        errors = names.is_label_value(parts[1])
        if errors:
            raise KubectlError(f"invalid label value: {go_quote(pair)}: {';'.join(errors)}")
        change.values[parts[0]] = parts[1]
    return change


def _parse_annotations(pairs: list[str]) -> MetadataChange:
    values, removed = parse_pairs(pairs, "annotation")
    return MetadataChange("annotations", "annotation", values, removed)


def parse_pairs(pairs: list[str], word: str) -> tuple[dict[str, str], list[str]]:
    """Return the `key=value` pairs to set and the `key-` keys to remove (cmdutil.ParsePairs). Raises KubectlError."""
    values: dict[str, str] = {}
    removed: list[str] = []
    invalid: list[str] = []
    for pair in pairs:
        # Split at the first `=`, because annotation values may contain more.
        key, equals, value = pair.partition("=")
        if equals and key:
            values[key] = value
        elif pair.endswith("-") and pair != "-":
            removed.append(pair[:-1])
        else:
            invalid.append(pair)
    if invalid:
        raise KubectlError(f"invalid {word} format: {', '.join(invalid)}")
    return values, removed


def _update(session: Session, info: Info, change: MetadataChange) -> None:
    """Update one object. `label` prints the local result, and `annotate` prints the server's response."""
    obj, show = info.obj or {}, result_printer(session)
    current: dict[str, str] = obj["metadata"].get(change.field) or {}
    is_label = change.word == "label"
    is_sent = session.dry_run() != "client" and not session.flag("local")
    # Only `label` reports missing keys, and only when it sends a request.
    if is_label and is_sent:
        for key in change.removed:
            if key not in current:
                session.terminal.line(f"label {go_quote(key)} not found.")
    if not session.flag("overwrite"):
        _check_overwrites(current, change)
    added = [key for key, value in change.values.items() if current.get(key) != value]
    removed = [key for key in change.removed if key in current]
    updated = _apply_change(obj, change)
    # `annotate` sends its patch even when nothing differs, and --resource-version is a difference.
    if is_sent and (added or removed or not is_label or session.flag("resource-version")):
        # --record writes an annotation too; a given value of that annotation wins.
        updated = (
            with_change_cause(session, updated) if is_label else _apply_change(with_change_cause(session, obj), change)
        )
        response = send(session, info, _patch(session, obj, updated), MERGE_PATCH)
        updated = updated if is_label else response
    return show(updated, _operation(change, added, removed))


def _patch(session: Session, before: dict[str, Any], after: dict[str, Any]) -> dict[str, Any]:
    patch = create_merge_patch(before, after)
    if session.flag("resource-version"):
        # The server then rejects the patch if the object has changed.
        patch.setdefault("metadata", {})["resourceVersion"] = session.flag("resource-version")
    return patch


def _check_overwrites(current: dict[str, str], change: MetadataChange) -> None:
    taken = [
        key
        for key, value in change.values.items()
        # The change-cause annotation can always be overwritten.
        if current.get(key, value) != value and not (change.word == "annotation" and key == CHANGE_CAUSE)
    ]
    if change.word == "label":
        raise_all(
            [KubectlError(f"'{key}' already has a value ({current[key]}), and --overwrite is false") for key in taken]
        )
    if taken:
        listed = "; ".join(f"'{key}' already has a value ({current[key]})" for key in taken)
        raise KubectlError(f"--overwrite is false but found the following declared annotation(s): {listed}")


def _operation(change: MetadataChange, added: list[str], removed: list[str]) -> str:
    if change.word == "annotation":
        return "annotated"
    if added and removed:
        return "modified"
    return "labeled" if added else "unlabeled" if removed else "not labeled"


def _apply_change(obj: dict[str, Any], change: MetadataChange) -> dict[str, Any]:
    metadata = obj["metadata"]
    values = {**(metadata.get(change.field) or {}), **change.values}
    for key in change.removed:
        values.pop(key, None)
    return {**obj, "metadata": {**metadata, change.field: values}}


def _list(session: Session, info: Info, change: MetadataChange, *, single: bool) -> None:
    values = ((info.obj or {})["metadata"].get(change.field)) or {}
    indent = "" if single else " "
    if not single:
        # A core kind has an empty group, hence a dot at the end.
        kind = f"{info.resource.kind}.{info.resource.group}"
        session.terminal.line(f"Listing {change.field} for {kind}/{info.name}:")
    # Sort for deterministic output. Go's map order is random.
    for key in sorted(values):
        session.terminal.line(f"{indent}{key}={values[key]}")
