"""Printers for the output formats that take a template: JSONPath and custom columns.

Kubernetes: staging/src/k8s.io/cli-runtime/pkg/printers and kubectl/pkg/cmd/get/customcolumn.go.
"""

from dataclasses import dataclass, field

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.printers.tables import NONE, escape
from k8scourse.kube.kubectl.printers.values import indented_json, items_of
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import jsonpath
from k8scourse.kube.machinery.go_format import go_value
from k8scourse.kube.machinery.objects import Object


@dataclass(frozen=True, slots=True)
class JsonPathPrinter:
    """`-o jsonpath=TEMPLATE` and `-o jsonpath-as-json=TEMPLATE`."""

    template: str
    compiled: jsonpath.JSONPath
    as_json: bool = False

    def print(self, obj: Object) -> str:
        try:
            if self.as_json:
                return indented_json(self.compiled.values(obj)) + "\n"
            return self.compiled.execute(obj)
        except jsonpath.JSONPathError as error:
            # kubectl includes the template and the object in the error.
            raise KubectlError(self.compiled.debug_text(error, obj)) from error


@dataclass(slots=True)
class CustomColumnsPrinter:
    """`-o custom-columns=HEADER:PATH,...`."""

    columns: tuple[tuple[str, jsonpath.JSONPath], ...]
    no_headers: bool = False
    _printed: bool = field(default=False)

    def print(self, obj: Object) -> str:
        # A watch prints object after object under one header.
        lines = [] if self.no_headers or self._printed else ["\t".join(header for header, _ in self.columns)]
        self._printed = True
        items = items_of(obj)
        lines.extend(self._line(item) for item in ([obj] if items is None else items))
        return tabwriter.table("".join(line + "\n" for line in lines))

    def _line(self, obj: Object) -> str:
        cells: list[str] = []
        for _, path in self.columns:
            values = [escape(go_value(value)) for value in path.values(obj)]
            # A path may find several values.
            cells.append(",".join(values) or NONE)
        return "\t".join(cells)


def custom_columns(spec: str, *, no_headers: bool) -> CustomColumnsPrinter:
    """The printer for `HEADER:PATH,HEADER:PATH`. Raises KubectlError."""
    if not spec:
        raise KubectlError("custom-columns format specified but no custom columns given")
    columns: list[tuple[str, jsonpath.JSONPath]] = []
    for part in spec.split(","):
        header, colon, path = part.partition(":")
        if not colon:
            raise KubectlError(f"unexpected custom-columns spec: {part}, expected <header>:<json-path-expr>")
        # A missing field is shown as `<none>`.
        columns.append((header, relaxed_path(path)))
    return CustomColumnsPrinter(tuple(columns), no_headers)


def relaxed_path(text: str) -> jsonpath.JSONPath:
    """A JSONPath written with or without braces and leading dot. Raises KubectlError."""
    try:
        return jsonpath.relaxed(text).allowing_missing_keys()
    except jsonpath.JSONPathError as error:
        raise KubectlError(str(error)) from error


def json_path(session: Session, name: str, template: str) -> JsonPathPrinter:
    """Return the printer for a JSONPath template or a file that contains one. Raises KubectlError."""
    if not template:
        raise KubectlError("template format specified but no template given")
    if name == "jsonpath-file":
        template = session.files.read(template)
    try:
        compiled = jsonpath.compile(template)
    except jsonpath.JSONPathError as error:
        raise KubectlError(f"error parsing jsonpath {template}, {error}") from error
    if session.flag("allow-missing-template-keys"):
        compiled = compiled.allowing_missing_keys()
    return JsonPathPrinter(template, compiled, name == "jsonpath-as-json")
