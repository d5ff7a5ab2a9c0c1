"""Helpers that read rendered HTML. A path is in ElementTree's subset of XPath, and may begin at any depth."""

import re
from xml.etree.ElementTree import Element, fromstring


def find(html: str, path: str) -> list[Element]:
    html = re.sub("<style>.*?</style>", "", html)
    xml = re.sub(r"<((?:br|wbr|img)\b[^>]*)>", r"<\1/>", html)
    return fromstring(f"<root>{xml}</root>").findall(f".//{path}")


def text_of(element: Element) -> str:
    return "".join(element.itertext()).strip()


def texts(html: str, path: str) -> list[str]:
    return [text_of(element) for element in find(html, path)]


def values(html: str, attribute: str, path: str = "*") -> list[str]:
    """Return an attribute of each element that has it."""
    return [element.attrib[attribute] for element in find(html, f"{path}[@{attribute}]")]


def table_rows(html: str) -> list[list[str]]:
    return [list(map(text_of, row)) for row in find(html, "tr")]
