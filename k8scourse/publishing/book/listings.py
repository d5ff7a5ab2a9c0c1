"""Renders Markdown, files and commands as HTML."""

import re
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import groupby
from pathlib import PurePosixPath

from bs4 import BeautifulSoup, Tag
from markdown_it import MarkdownIt
from pygments.lexer import Lexer
from pygments.lexers import get_lexer_by_name
from pygments.token import STANDARD_TYPES
from pygments.util import ClassNotFound

from k8scourse.publishing.book.narrow_output import for_a_phone
from k8scourse.views.drawing.markup import Child, Html, element, fragment

_MAX_WORD = 28
_WORD = re.compile(r"\S+(?: \\$)?|\s+")
"""Spaces, or a word together with the backslash that continues its line."""
_JOINTS = (re.compile(r"(?<=[/,=:])(?=[^/ ])"), re.compile(r"(?<=\w)(?=[._]\w)"), re.compile(r"(?<=[a-z])(?=[A-Z])"))
"""Where a long word may wrap. Each later kind is for a part that is still too long."""
_COLUMNS = re.compile(r"\S {3,}[^\s#]")


def parse(html: str) -> BeautifulSoup:
    """Parse a fragment of HTML."""
    return BeautifulSoup(html, "html.parser")


def markdown(text: str, *, has_html: bool = False) -> Html:
    """Render Markdown. A notebook's may contain HTML, whereas `<name>` in a task's text is a placeholder."""
    return Html(_parser(has_html).render(text))


@cache
def _parser(has_html: bool) -> MarkdownIt:
    options = {"html": has_html, "highlight": lambda text, language, _: listing(text, language)}
    parser = MarkdownIt("commonmark", options).enable(["table", "strikethrough"])
    parser.add_render_rule("code_block", lambda _, tokens, index, *__: listing(tokens[index].content, "text"))
    parser.add_render_rule("code_inline", lambda _, tokens, index, *__: _inline_code(tokens[index].content))
    return parser


def _inline_code(text: str) -> Html:
    """Keep a name such as `cluster-admin` on one line, if it fits on a phone."""
    if " " not in text and len(text) <= _MAX_WORD:
        return element("code", text, class_="word")
    return element("code", list(_with_whole_words(text)))


def listing(text: str, language: str) -> Html:
    """Render source code with its syntax highlighted. Long lines wrap, unless they are the rows of a table."""
    lexer = _lexer(language)
    if "text" in lexer.aliases and _COLUMNS.search(text):
        return _columns(text.rstrip("\n"), "listing columns")
    code = ""
    styles: list[str] = []
    for kind, token in lexer.get_tokens(text):
        code += token
        styles += ["" if token.isspace() else STANDARD_TYPES.get(kind, "")] * len(token)
    return element("pre", element("code", list(_lines(code.rstrip("\n"), styles))), class_="listing")


@cache
def _lexer(language: str) -> Lexer:
    try:
        return get_lexer_by_name(language)
    except ClassNotFound:
        return get_lexer_by_name("text")


@cache  # Most files of the reference shop are the same on every page of the project.
def file_listing(name: str, text: str) -> Html:
    """Render the content of a file in the language that its name suggests."""
    suffix = PurePosixPath(name).suffix.removeprefix(".").replace("yml", "yaml")
    return listing(text, "docker" if "Dockerfile" in name else suffix)


def terminal(transcript: str, *, is_answer: bool, is_replaced: bool = False) -> Html:
    """Render the stored HTML of a `%%shell` cell, which has the commands too.

    The output is folded if it answers a prediction, or if a picture replaces it.
    """
    is_folded = is_answer or is_replaced
    rows: list[Child] = []
    for block in parse(transcript).find_all(["pre", "p"]):
        if isinstance(command := block.find("b"), Tag):
            rows.append(_command(command.extract().get_text()))
        if text := block.get_text().strip("\n"):
            output = _output(text, is_table=block.has_attr("tabindex"))
            rows.append(element("details", element("summary", "Show the output"), output) if is_folded else output)
    return element("div", rows, class_="terminal replaced" if is_replaced else "terminal")


def _command(prompted: str) -> Html:
    """Render a command without its prompts, so that it can be copied."""
    return element("pre", list(_lines(re.sub(r"(?m)^[$>] ", "", prompted))), class_="command")


def command_with_output(command: str, output: str, *, is_table: bool) -> Html:
    """Render the rows of a terminal for one command."""
    typed = element("pre", wrapping_lines(command), class_="command")
    return fragment(typed, _output(output, is_table=is_table) if output else None)


def wrapping_lines(text: str) -> Html:
    """Render the content of a `pre` element, without highlighting."""
    return fragment(_lines(text))


def _output(text: str, *, is_table: bool) -> Html:
    """Render what a command has printed. Columns scroll so that they stay aligned, and other text wraps."""
    whole = _columns(text, "columns") if is_table else element("pre", list(_lines(text)))
    if (narrow := for_a_phone(text)) == text:
        return whole
    return element("div", whole, element("pre", list(_lines(narrow))), class_="rearranged")


def _columns(text: str, classes: str) -> Html:
    """Render aligned text. Paper does not scroll, so its width in characters decides the size of its font there."""
    width = max(map(len, text.splitlines()))
    # Keyboard users can scroll only what can have the focus.
    return element("pre", text, class_=classes, style=f"--width:{width}", tabindex=0)


def _lines(text: str, styles: Sequence[str] = ()) -> Iterator[Child]:
    """Yield lines that wrap below their own indentation. *styles* has the class of each character."""
    start = 0
    for line in text.split("\n"):
        if start:
            yield "\n"
        indent = len(line) - len(line.lstrip(" "))
        words = list(_with_whole_words(line, styles[start : start + len(line)]))
        yield element("span", words, class_="line", style=f"--indent:{indent}" if indent else None)
        start += len(line) + 1


def _with_whole_words(line: str, styles: Sequence[str] = ()) -> Iterator[Child]:
    """Keep a browser from wrapping after a hyphen, and let it wrap a long path or list between its parts."""
    start = 0
    for word in _WORD.findall(line):
        for position, part in enumerate(_parts(word, _JOINTS)):
            if position:
                yield Html("<wbr>")
            content = _highlighted(part, styles[start : start + len(part)])
            could_wrap = ("-" in part or part.endswith(" \\")) and len(part) <= _MAX_WORD + len(" \\")
            yield element("span", content, class_="word") if could_wrap else content
            start += len(part)


def _parts(word: str, joints: Sequence[re.Pattern[str]]) -> Iterator[str]:
    if len(word) <= _MAX_WORD or not joints:
        yield word
        return
    for part in joints[0].split(word):
        yield from _parts(part, joints[1:])


def _highlighted(text: str, styles: Sequence[str]) -> list[Child]:
    if not styles:
        return [text]
    runs: list[Child] = []
    for style, pairs in groupby(zip(text, styles, strict=True), key=lambda pair: pair[1]):
        run = "".join(character for character, _ in pairs)
        runs.append(element("span", run, class_=style) if style else run)
    return runs
