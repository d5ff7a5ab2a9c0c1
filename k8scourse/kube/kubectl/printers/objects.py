"""Printers for YAML, JSON and names, and the selection of a printer by `-o`.

Kubernetes: staging/src/k8s.io/cli-runtime/pkg/printers and pkg/genericclioptions/print_flags.go.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol

from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError
from k8scourse.kube.kubectl.printers.values import indented_json, items_of
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.kubectl.typed_objects import in_struct_order
from k8scourse.kube.machinery.go_format import Struct, go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import dump_yaml

_COMMON_FORMATS = (
    "go-template",
    "go-template-file",
    "json",
    "jsonpath",
    "jsonpath-as-json",
    "jsonpath-file",
    "kyaml",
    "name",
    "template",
    "templatefile",
    "yaml",
)
"""The formats supported by every command with -o, in the order of the error message."""
_GET_FORMATS = ("custom-columns", "custom-columns-file", "wide")


class ObjectPrinter(Protocol):
    """Turns one object (or one List) into text."""

    def print(self, obj: Object) -> str: ...


@dataclass(slots=True)
class YamlPrinter:
    """`-o yaml`; `---` between objects."""

    keep_managed_fields: bool = False
    _count: int = 0

    def print(self, obj: Object) -> str:
        self._count += 1
        text = dump_yaml(obj if self.keep_managed_fields else without_managed_fields(obj))
        # Between documents and not before the first: the output can be applied again.
        return text if self._count == 1 else "---\n" + text


@dataclass(frozen=True, slots=True)
class JsonPrinter:
    """`-o json`: four spaces, sorted keys, HTML escaped as encoding/json does."""

    keep_managed_fields: bool = False

    def print(self, obj: Object) -> str:
        return indented_json(obj if self.keep_managed_fields else without_managed_fields(obj)) + "\n"


def without_managed_fields(obj: Object) -> Object:
    """*obj*, or each item of a List, without metadata.managedFields (printers/managedfields.go)."""
    items = items_of(obj)
    if items is not None:
        shown = {**obj, "items": [without_managed_fields(item) for item in items]}
        return Struct(shown) if isinstance(obj, Struct) else shown
    metadata = obj.get("metadata") or {}
    if "managedFields" not in metadata:
        return obj
    return {**obj, "metadata": {key: value for key, value in metadata.items() if key != "managedFields"}}


@dataclass(frozen=True, slots=True)
class NamePrinter:
    """`pod/web created`, or `pod/web` alone for `-o name`."""

    operation: str = ""

    def print(self, obj: Object) -> str:
        items = items_of(obj)
        if items is not None:
            return "".join(self.print(item) for item in items)
        group = obj.get("apiVersion", "").rpartition("/")[0]
        kind = obj.get("kind", "").lower() + (f".{group}" if group else "")
        # With generateName in a dry run there is no name yet.
        name = (obj.get("metadata") or {}).get("name") or "<unknown>"
        return f"{kind}/{name}{' ' if self.operation else ''}{self.operation}\n"


def object_printer(session: Session, output: str, *, for_get: bool = False) -> ObjectPrinter | None:
    """The printer that `-o OUTPUT` asks for; None for the plain form ('' and, of get, `wide`). Raises KubectlError."""
    keep = bool(session.flag("show-managed-fields"))
    name, _, argument = output.partition("=")
    argument = argument or session.flag("template") or ""
    # `--template` alone means a Go template.
    if not output and session.flag("template"):
        name = "go-template"
    match name:
        case "" if not output:
            return None
        case "wide" if for_get:
            return None
        # These take no argument: `-o json=x` is an unknown format.
        case "json" if "=" not in output:
            return JsonPrinter(keep)
        case "yaml" if "=" not in output:
            return YamlPrinter(keep)
        case "kyaml" if "=" not in output:
            raise NotSimulatedError("`-o kyaml`")
        case "name" if "=" not in output:
            return NamePrinter()
        case _:
            return _template_printer(session, output, name, argument, for_get=for_get)


def _template_printer(session: Session, output: str, name: str, argument: str, *, for_get: bool) -> ObjectPrinter:
    from k8scourse.kube.kubectl.printers import templates  # Most commands need no template parser.

    match name:
        case "jsonpath" | "jsonpath-as-json" | "jsonpath-file":
            return templates.json_path(session, name, argument)
        case "go-template" | "go-template-file" | "template" | "templatefile":
            # The template library takes long to import.
            from k8scourse.kube.kubectl.printers.go_templates import TemplatePrinter

            return TemplatePrinter(session, name, argument)
        # Only `get` supports custom columns.
        case "custom-columns" if for_get:
            return templates.custom_columns(argument, no_headers=bool(session.flag("no-headers")))
    if for_get and name == "custom-columns-file":
        raise NotSimulatedError(f"the output format {name}")
    formats = sorted((*_COMMON_FORMATS, *(_GET_FORMATS if for_get else ())))
    raise KubectlError(
        f"unable to match a printer suitable for the output format {go_quote(output)}, "
        f"allowed formats are: {','.join(formats)}"
    )


def result_printer(
    session: Session, *, marks_dry_run: bool = True, generated: bool = False
) -> Callable[[Object, str], None]:
    """Return a function that prints the result of a write, such as `pod/web created` or the `-o` output.

    *marks_dry_run* adds the dry-run suffix, which taint and patch omit. *generated* means that the command built the
    object from flags instead of reading a file.
    """
    chosen = object_printer(session, session.flag("output") or "")
    marks = {"client": " (dry run)", "server": " (server dry run)"}
    # Some commands have no --dry-run flag.
    mark = marks.get(session.dry_run(), "") if marks_dry_run and "dry-run" in session.arguments.values else ""

    def show(obj: Object, operation: str) -> None:
        printer = chosen or NamePrinter(operation + mark)
        # Real kubectl prints generated objects in Go struct order.
        session.terminal.out(printer.print(in_struct_order(obj, session.schemas) if generated else obj))

    return show
