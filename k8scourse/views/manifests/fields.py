"""Renders the help for a manifest field."""

from k8scourse.analysis.manifests.cursor import ITEM, field_at
from k8scourse.analysis.manifests.custom_fields import Definitions
from k8scourse.analysis.manifests.fields import field_description, field_values, find_field, find_root, type_text
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.views.drawing.markup import Child, element, fragment, join_html


def field_help(text: str, line: int, column: int, *, schemas: Schemas, definitions: Definitions = ()) -> str:
    """Return HTML help for the field at the 1-based *line* and *column*, or "" if there is none."""
    cursor = field_at(text, line, column)
    root = find_root(cursor, schemas, definitions)
    field = None if root is None else find_field(root, cursor.path)
    if field is None:
        return ""
    path = ".".join(segment for segment in cursor.path if segment != ITEM)
    parts: list[Child] = [element("p", element("code", path), " ", element("span", type_text(field)))]
    if values := field_values(field):
        parts.append(element("p", "Values: ", join_html(", ", [element("code", value) for value in values])))
    description = field_description(field) or "No description is available."
    return fragment(*parts, element("p", description))
