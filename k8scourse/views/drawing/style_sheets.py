"""Reads the package's style sheets in a compact form, because every stored view embeds its own.

This cannot be left to esbuild: views also work in an installation without the JavaScript bundle.
"""

import posixpath
import re
from functools import cache
from importlib import resources

_STRING = r""""(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'"""
_STRING_OR_COMMENT = re.compile(rf"({_STRING})|/\*.*?\*/", re.DOTALL)
_IMPORT = re.compile(r'@import "\./([^"]+)\.css";')
# A space before ":" or "(", after ")", or around "+" has a meaning in selectors or in calc().
_NEEDLESS_SPACE = re.compile(r"(?<=[{};,>:(]) | (?=[{};,>)])")


@cache
def style_sheet(name: str) -> str:
    """Return styles/*name*.css, minified, with the sheets that it imports."""
    text = resources.files("k8scourse.views.drawing").joinpath(f"styles/{name}.css").read_text(encoding="utf-8")
    folder = posixpath.dirname(name)
    return _IMPORT.sub(lambda match: style_sheet(posixpath.join(folder, match[1])), minify(text))


def minify(css: str) -> str:
    """Remove the comments and the layout from *css*. Strings stay as they are."""
    without_comments = _STRING_OR_COMMENT.sub(r"\1", css)
    parts = re.split(f"({_STRING})", without_comments)
    parts[::2] = map(_without_layout, parts[::2])
    return "".join(parts).strip()


def _without_layout(code: str) -> str:
    one_line = re.sub(r"\s+", " ", code)
    return _NEEDLESS_SPACE.sub("", one_line).replace(";}", "}")
