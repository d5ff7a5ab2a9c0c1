"""The widgets' JavaScript: a small loader embedded in each widget, and a bundle fetched once per page."""

import os
import re
from functools import cache
from importlib import resources

from k8scourse.content.folders import ContentNotFoundError
from k8scourse.views.drawing.markup import Html
from k8scourse.views.drawing.style_sheets import style_sheet

_FOLDER = resources.files("k8scourse.widgets")


@cache
def loader() -> str:
    """Return the ES module that is embedded in every widget (under 3 KB), without its JSDoc comments."""
    source = _FOLDER.joinpath("loader.js").read_text(encoding="utf-8")
    return re.sub(r"/\*\*.*?\*/\s*", "", source, flags=re.DOTALL)


def bundle_id() -> str:
    """Return the bundle's content hash for caching, or "" if there is no bundle.

    Setting K8SCOURSE_NO_JS=1 in the kernel's environment disables the bundle, and widgets fall back to static HTML.
    """
    return "" if os.environ.get("K8SCOURSE_NO_JS", "") in ("1", "true", "yes") else _source_hash()


def missing_bundle_note() -> str:
    """Return how to build the bundle, or "" if it exists."""
    if _source_hash():
        return ""
    return (
        f"This widget is not interactive, because its JavaScript is not built in {_FOLDER}. "
        "Install k8scourse again without setting K8SCOURSE_NO_JS, and restart the kernel."
    )


@cache
def _source_hash() -> str:
    stamp = _FOLDER.joinpath("static", "sources.sha256")
    return stamp.read_text(encoding="ascii").strip() if stamp.is_file() else ""


@cache
def bundle() -> tuple[bytes, bytes]:
    """Return the bundle's script and stylesheet. Raises FileNotFoundError if they were not built."""
    script, sheet = (_FOLDER.joinpath("static", f"k8scourse.{suffix}").read_bytes() for suffix in ("js", "css"))
    return script, picture_styles().encode() + sheet


def picture_styles() -> str:
    """Return the style sheets of the scenes that Python draws."""
    return "".join(map(style_sheet, ("tokens/theme", "cards", "scenes/index", "diagrams/index")))


def inlined(name: str) -> Html:
    """Return a built script or style sheet as the content of an element. Raises ContentNotFoundError."""
    file = _FOLDER.joinpath("static", name)
    if not file.is_file():
        raise ContentNotFoundError("this needs the JavaScript bundle; reinstall k8scourse without K8SCOURSE_NO_JS")
    # Either sequence in a string would change where the browser ends the script.
    return Html(file.read_text("utf-8").replace("</script", "<\\/script").replace("<!--", "\\x3C!--"))


def read_chunk(name: str) -> list[bytes]:
    """Return the script built from js/src/chunks/*name*.js and its style sheet, omitting files that do not exist."""
    files = {file.name: file for file in _FOLDER.joinpath("static").iterdir()}
    return [files[file].read_bytes() for file in (f"{name}.js", f"{name}.css") if file in files]
