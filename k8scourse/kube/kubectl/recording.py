"""Tells the shell's record which parts of objects a command puts out."""

from k8scourse.kube.kubectl.printers.objects import JsonPrinter, NamePrinter, ObjectPrinter, YamlPrinter
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.process_record import WHOLE_OBJECT, ShownField


def record_shown(session: Session, obj: Object, path: str = WHOLE_OBJECT) -> None:
    """Record that a part of an object is put out."""
    metadata = obj.get("metadata") or {}
    key = f"{obj.get('kind')}/{metadata.get('namespace', '')}/{metadata.get('name')}"
    session.console.process.shown.add(ShownField(key, path))


def record_table(session: Session, kind: str, table: Object) -> None:
    """Record the fields that the rows of a table have, besides what summarizes a state."""
    paths = ["metadata.name", *(f"metadata.labels.{label}" for label in session.flag("label-columns"))]
    if session.flag("show-labels"):
        paths.append("metadata.labels")
    for column in table.get("columnDefinitions") or ():
        if column["name"] == "Selector" and (session.flag("output") == "wide" or not column.get("priority")):
            paths.append("spec.selector")
    for row in table.get("rows") or ():
        for path in paths:
            record_shown(session, {**(row.get("object") or {}), "kind": kind}, path)


def record_printed(session: Session, printer: ObjectPrinter, printed: Object) -> None:
    """Record what a printer has put out of an object or a List. What a Go template selects is not known."""
    objects = printed["items"] if printed.get("kind") == "List" else [printed]
    if isinstance(printer, JsonPrinter | YamlPrinter | NamePrinter):
        for obj in objects:
            record_shown(session, obj, "metadata.name" if isinstance(printer, NamePrinter) else WHOLE_OBJECT)
        return
    from k8scourse.kube.kubectl.printers import templates  # Most commands need no template parser.

    selected = []
    if isinstance(printer, templates.JsonPathPrinter):
        selected = printer.compiled.selected_fields(printed)
    elif isinstance(printer, templates.CustomColumnsPrinter):
        selected = [place for _, path in printer.columns for obj in objects for place in path.selected_fields(obj)]
    _record_fields(session, objects, selected)


def _record_fields(session: Session, objects: list[Object], selected: list[tuple[Object, str]]) -> None:
    names: dict[int, set[str]] = {}
    for mapping, name in selected:
        names.setdefault(id(mapping), set()).add(name)
    for obj in objects:
        for path, value in (((), obj), *all_fields(obj)):
            for name in names.get(id(value), ()):
                record_shown(session, obj, ".".join(part for part in (*path, name) if isinstance(part, str)))
