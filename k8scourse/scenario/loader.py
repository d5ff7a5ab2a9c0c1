"""Loads scenario files with source positions and validates them against the schema."""

import sys
from collections.abc import Iterable, Mapping
from pathlib import Path as FilePath
from typing import Any

from k8scourse.host.encoding import EncodingError, decode_file, read_text
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents
from k8scourse.scenario import grammar
from k8scourse.scenario.diagnostics import InvalidScenarioFileError, ScenarioDiagnostic, Violation
from k8scourse.scenario.duplicates import repeated_keys
from k8scourse.scenario.model import Fixture, LocatedValue, Path, Positions, Scenario, ScenarioFile, show_path


def load_file(name: str, *, validated: bool = False) -> ScenarioFile:
    """Load the file *name*, or standard input for ``-``. Schema validation is skipped if *validated* is true.

    Raises:
        InvalidScenarioFileError: If the file is unreadable, is not valid YAML or does not match the schema. It lists
        all errors.
    """
    try:
        text = decode_file(sys.stdin.buffer.read(), name) if name == "-" else read_text(FilePath(name))
    except OSError as error:
        raise _file_error(name, 1, f"cannot be read: {error.strerror}; expected the name of a file") from error
    except EncodingError as error:
        raise _file_error(name, error.line, error.problem) from error
    if validated:
        document = _read(text, name)
        return _build(name, document.value, document.positions)
    return load_text(text, name)


def load_text(text: str, name: str) -> ScenarioFile:
    """Load scenarios from *text*, using *name* in reports. Raises the same errors as `load_file`."""
    document = _read(text, name)
    found = [*grammar.violations(document.value), *repeated_keys(text)]
    errors = [_to_diagnostic(name, document, violation) for violation in found]
    if not errors:
        errors = _repeated_ids(name, document)
    if errors:
        raise InvalidScenarioFileError(sorted(errors, key=lambda error: (error.line, error.path)))
    return _build(name, document.value, document.positions)


def load_files(names: Iterable[str]) -> tuple[list[ScenarioFile], list[ScenarioDiagnostic]]:
    """Load several files, returning the valid files and the errors in the others.

    A file that reuses a scenario ID from an earlier file is invalid.
    """
    files: list[ScenarioFile] = []
    errors: list[ScenarioDiagnostic] = []
    seen: dict[str, str] = {}
    for name in names:
        try:
            file = load_file(name)
        except InvalidScenarioFileError as error:
            errors.extend(error.errors)
            continue
        places = {scenario.id: f"{name}:{file.line(scenario.path)}" for scenario in file.scenarios}
        twice = [
            _duplicate_id_error(file, scenario, seen[scenario.id]) for scenario in file.scenarios if scenario.id in seen
        ]
        seen.update(places)
        errors.extend(twice)
        if not twice:
            files.append(file)
    return files, errors


def _duplicate_id_error(file: ScenarioFile, scenario: Scenario, other: str) -> ScenarioDiagnostic:
    line = file.line((*scenario.path, "id"))
    return ScenarioDiagnostic(file.name, line, scenario.id, "id", f"is already used at {other}; expected a unique id")


def _file_error(name: str, line: int, text: str) -> InvalidScenarioFileError:
    return InvalidScenarioFileError([ScenarioDiagnostic(name, line, "", "", text)])


def _read(text: str, name: str) -> Document:
    try:
        documents = read_documents(text, name)
    except ManifestError as error:
        remedy = error.remedy or "expected a list of scenarios in YAML"
        raise _file_error(name, error.line, f"is not YAML: {error.message}; {remedy}") from error
    if not documents:
        raise _file_error(name, 1, "is empty; expected a list of scenarios")
    if len(documents) > 1:
        line = documents[1].line
        raise _file_error(name, line, f"has {len(documents)} YAML documents; expected one list of scenarios")
    return documents[0]


def _to_diagnostic(name: str, document: Document, violation: Violation) -> ScenarioDiagnostic:
    positions = document.positions
    place = None if violation.at_key else positions.value(violation.path)
    line = violation.line or (place or positions.nearest(violation.path)).line
    scenario, path = _split(document.value, violation.path)
    return ScenarioDiagnostic(name, line, scenario, show_path(path), violation.text)


def _scenarios_path(value: Any) -> Path:
    return ("scenarios",) if isinstance(value, dict) else ()


def _split(value: Any, path: Path) -> tuple[str, Path]:
    """Return the ID of the scenario that contains *path* ("" if none) and the path relative to it."""
    prefix = _scenarios_path(value)
    start = len(prefix)
    if path[:start] != prefix or len(path) <= start:
        return "", path
    index = path[start]
    entries = value["scenarios"] if prefix else value
    entry = entries[index] if isinstance(entries, list) and isinstance(index, int) else None
    if isinstance(entry, dict) and isinstance(entry.get("id"), str):
        return entry["id"], path[start + 1 :]
    return f"scenarios[{index}]", path[start + 1 :]


def _repeated_ids(name: str, document: Document) -> list[ScenarioDiagnostic]:
    prefix = _scenarios_path(document.value)
    seen: dict[str, int] = {}
    errors = []
    for index, entry in enumerate(document.value["scenarios"] if prefix else document.value):
        line = document.positions.nearest((*prefix, index, "id")).line
        if entry["id"] in seen:
            text = f"is already used by the scenario on line {seen[entry['id']]}; expected a unique id"
            errors.append(ScenarioDiagnostic(name, line, entry["id"], "id", text))
        seen.setdefault(entry["id"], line)
    return errors


def _build(name: str, value: Any, positions: Positions) -> ScenarioFile:
    whole: Mapping[str, Any] = value if isinstance(value, dict) else {"scenarios": value}
    prefix = _scenarios_path(value)
    fixtures = {
        fixture: Fixture(
            fixture, body.get("cluster", {}), _with_paths(body.get("given", []), ("fixtures", fixture, "given"))
        )
        for fixture, body in whole.get("fixtures", {}).items()
    }
    file = ScenarioFile(name, fixtures, [], positions)
    for index, entry in enumerate(whole["scenarios"]):
        file.scenarios.append(scenario_at(entry, (*prefix, index), file))
    return file


def _with_paths(values: Iterable[Any], path: Path) -> tuple[LocatedValue, ...]:
    return tuple(LocatedValue(value, (*path, index)) for index, value in enumerate(values))


def scenario_at(entry: Mapping[str, Any], path: Path, file: ScenarioFile) -> Scenario:
    """Build a Scenario from a validated mapping located at *path* in *file*."""
    return Scenario(
        id=entry["id"],
        area=entry["area"],
        source=entry["source"],
        note=entry.get("note", ""),
        tier=entry.get("tier", "core"),
        checked=entry.get("checked", True),
        needs=tuple(entry.get("needs", ())),
        use=tuple(entry.get("use", ())),
        config=entry.get("cluster", {}),
        given=_with_paths(entry.get("given", ()), (*path, "given")),
        do=_with_paths(entry.get("do", ()), (*path, "do")),
        expect=_with_paths(entry["expect"], (*path, "expect")),
        path=path,
        file=file,
    )
