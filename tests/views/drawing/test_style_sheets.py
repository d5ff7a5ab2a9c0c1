import re
from importlib import resources
from pathlib import Path

import pytest

from k8scourse.views.drawing.style_sheets import minify, style_sheet

STYLES = Path(str(resources.files("k8scourse.views.drawing"))) / "styles"


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("a > b,\r\ni {\n  top: 0;\n  left: 0;\n}\n", "a>b,i{top:0;left:0}"),
        ("/* It's a \"note,\n on two lines. */ a { top: 0; } /* b's */", "a{top:0}"),
        (r'a { content: ",  /* ;} */ \" : "; }', r'a{content:",  /* ;} */ \" : "}'),
        (
            "a\n  :is(\n b, i\n) :hover { top: calc(1px + (2px - 1em)); }",
            "a :is(b,i) :hover{top:calc(1px + (2px - 1em))}",
        ),
        ("@media (min-width: 1px) and (hover) { a { top: 0; } }", "@media (min-width:1px) and (hover){a{top:0}}"),
    ],
)
def test_minifying_removes_only_what_has_no_meaning(source, expected):
    assert minify(source) == expected


@pytest.mark.parametrize("folder", ["tokens", "scenes", "diagrams"])
def test_an_index_includes_every_sheet_of_its_folder(folder):
    combined = style_sheet(f"{folder}/index")
    assert "@import" not in combined
    for path in (STYLES / folder).glob("*.css"):
        assert style_sheet(f"{folder}/{path.stem}") in combined, path.name


@pytest.mark.parametrize("names", [["access"], ["scenes/raft"], ["cards", "scenes/index", "diagrams/index"]])
def test_a_stored_view_defines_the_tokens_that_it_uses(names):
    sheet = "".join(map(style_sheet, ["tokens/theme", "views", *names]))
    assert undefined_tokens(sheet) == set()


def test_the_window_and_the_widgets_use_no_undefined_token():
    scripts = Path(__file__).parents[3] / "js" / "src"
    sheets = "".join(path.read_text("utf-8") for folder in (STYLES, scripts) for path in folder.rglob("*.css"))
    assert undefined_tokens(sheets) == set()


def undefined_tokens(css: str) -> set[str]:
    return set(re.findall(r"var\((--k8s-[\w-]+)\)", css)) - set(re.findall(r"(--k8s-[\w-]+):", css))
