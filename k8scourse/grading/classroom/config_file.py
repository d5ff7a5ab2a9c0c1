"""Reads a YAML configuration file and reports errors with their file, line and key."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from k8scourse.host.encoding import EncodingError, read_text
from k8scourse.kube.machinery.lookalikes import lookalike_in_yaml
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents
from k8scourse.scenario import grammar
from k8scourse.scenario.diagnostics import InvalidScenarioFileError, ScenarioDiagnostic
from k8scourse.scenario.duplicates import repeated_keys
from k8scourse.scenario.model import Path as KeyPath
from k8scourse.scenario.model import show_path


@dataclass(frozen=True, slots=True)
class ConfigFile:
    """A parsed configuration file."""

    path: Path
    document: Document

    @property
    def value(self) -> Mapping[str, Any]:
        """The top-level mapping."""
        return self.document.value

    def error(self, key: KeyPath, text: str) -> InvalidScenarioFileError:
        """Return an error that points to *key*."""
        return InvalidScenarioFileError([self.diagnostic(key, text)])

    def diagnostic(self, key: KeyPath, text: str, line: int | None = None) -> ScenarioDiagnostic:
        """Return a diagnostic that points to *key*."""
        line = line or self.document.positions.nearest(key).line
        return ScenarioDiagnostic(str(self.path), line, "", show_path(key), text)


def read_config_file(path: Path, schema: dict[str, Any]) -> ConfigFile:
    """Read a file and validate it against a JSON Schema. Raises InvalidScenarioFileError or OSError."""

    def invalid(line: int, text: str) -> InvalidScenarioFileError:
        return InvalidScenarioFileError([ScenarioDiagnostic(str(path), line, "", "", text)])

    try:
        text = read_text(path)
    except EncodingError as error:
        raise invalid(error.line, error.problem) from error
    try:
        documents = read_documents(text, str(path))
    except ManifestError as error:
        if lookalike := lookalike_in_yaml(text):
            raise invalid(lookalike[0], f"is not YAML: {lookalike[1]}") from error
        remedy = f"; {error.remedy}" if error.remedy else ""
        raise invalid(error.line, f"is not YAML: {error.message}{remedy}") from error
    if len(documents) != 1 or not isinstance(documents[0].value, dict):
        raise invalid(1, "must contain a single mapping of keys to values")
    file = ConfigFile(path, documents[0])
    if found := [*grammar.violations(file.value, grammar.validator(schema)), *repeated_keys(text)]:
        raise InvalidScenarioFileError(sorted(file.diagnostic(one.path, one.text, one.line) for one in found))
    return file
