"""A beginner can take the shortest route: it defines each term before it uses it, and its story fits the screen."""

import json
import re
from collections.abc import Iterable
from contextlib import chdir

import pytest

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.glossary import definitions
from tests.support.beginner import Text, texts_on

OUTLINE = course_outline()
EVENING = next(route for route in OUTLINE.routes if route.name == "evening")
PAGES = [OUTLINE.start, *(page for page in OUTLINE.pages_on(EVENING) if page.minutes)]

FURTHER_TERMS = (
    "apply", "argument", "dry run", "endpoint", "environment variable", "event", "feasible", "flag", "health check",
    "image", "localhost", "log", "nginx", "probe", "Redis", "revision", "selector", "template",
)  # fmt: skip
"""What a beginner does not know either, but the glossary leaves out, or has only as part of a longer term."""
MISTAKES = {
    "concepts/break-the-shop": (
        "kubectl delete pod web",
        "kubectl delete $(kubectl get pods -o name | head -n 1)",
        "kubectl delete service web\nkubectl delete pods --all",
    ),
    "concepts/pod-that-returns": (
        "kubectl delete deployment web",
        "kubectl delete deployments --all",
        "kubectl delete service web",
        "kubectl scale deployment web --replicas=0",
    ),
    "project/front-page": ("kubectl create deployment web --image=photo-shop:1.0",),
    "concepts/pod-from-nothing": ("kubectl run night --image=photo-shop:2.0",),
    "concepts/closed-since-morning": ("kubectl delete deployment web", "kubectl scale deployment web --replicas=3"),
    "concepts/one-pod-does-the-work": ("kubectl set selector service web app=web",),
    "concepts/ready-but-refused": ("kubectl label service web team=shop", "kubectl delete service web"),
}
"""What beginners type, besides the wrong answers that the tasks list."""
LONG_AGO = re.compile(
    r"\b(yesterday|last (night|week|month|year)|(this|next) morning|gone home"
    r"|for (an? )?(hour|day|week|month|year)s?|(hour|day|week|month|year)s? ago)\b"
)


def known_terms() -> set[str]:
    cells = json.loads((content_dir("notebooks") / "glossary.ipynb").read_bytes())["cells"]
    glossary = "\n".join("".join(cell["source"]) for cell in cells)
    return {*definitions(glossary), *FURTHER_TERMS}


def early_uses(texts: Iterable[Text], terms: Iterable[str]) -> dict[str, Text]:
    """Return the first use of each term that comes before the paragraph which defines it, by printing it in bold."""
    patterns = {term: rf"(?<![\w/.-]){re.escape(term)}(?:s|ed)?(?![\w-])" for term in sorted(terms)}
    defined = ""
    uses: dict[str, Text] = {}
    for text in texts:
        defined += "".join(f"{bold}\n" for bold in re.findall(r"\*\*`?(.+?)`?\*\*", text.text))
        used = re.sub(r"--(\w+)-(\w+)", r"\1 \2", text.text)  # The flag --dry-run uses the term "dry run".
        # A word that is only part of a defined term, such as "API" in "API server", is not a term of its own there.
        for phrase in re.findall(r"^\w+ \w+$", defined, re.M):
            used = used.replace(phrase, "")
        for term, pattern in patterns.items():
            if term in used and re.search(pattern, used) and not re.search(f"{pattern}\n", defined, re.I):
                uses.setdefault(term, text)
    return uses


@pytest.fixture(scope="module")
def evening(tmp_path_factory: pytest.TempPathFactory) -> list[Text]:
    folder = tmp_path_factory.mktemp("evening")
    with chdir(folder):
        return [text for page in PAGES if page for text in texts_on(page, MISTAKES, folder)]


def test_a_term_counts_as_defined_from_its_paragraph_on() -> None:
    early = Text("first", "It has labels.")
    later = Text("second", "A Pod is a **Pod** with a **label**.")
    assert early_uses([early, later, Text("third", "A label.")], ["label", "Pod"]) == {"label": early}


@pytest.mark.slow
def test_no_term_is_used_before_it_is_defined(evening: list[Text]) -> None:
    uses = [f"{term}, in {use.place}: {use.text}" for term, use in early_uses(evening, known_terms()).items()]
    assert not uses, "Do without these terms, or define them in bold where they are needed:\n" + "\n".join(uses)


@pytest.mark.slow
def test_no_markdown_is_shown_as_it_was_typed(evening: list[Text]) -> None:
    assert [text for text in evening if text.form == "verbatim" and re.search(r"`|\*\*", text.text)] == []


@pytest.mark.slow
def test_no_story_is_older_than_its_objects(evening: list[Text]) -> None:
    # Each cluster starts with its lesson or task, so kubectl shows an AGE of seconds or minutes.
    stories = [text for text in evening if not text.text.startswith("**Explain it:**")]
    assert [text for text in stories if LONG_AGO.search(text.text)] == []
