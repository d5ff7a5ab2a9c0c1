"""Gives the recurring forms of a lesson's text their markup: headings, predictions, questions, figures and tables.

docs/your-own-course.md describes the forms.
"""

from bs4 import BeautifulSoup, Tag

from k8scourse.content.predictions import RenderedOption, predictions_in_html
from k8scourse.publishing.book.listings import markdown, parse

COURSE_ONLY = "k8s-course-only"
"""The class of a `<span>` whose text is about the running course's window. The book leaves it out."""
_ASKS = {"Predict:": "prediction", "Explain it:": "question"}
_MAX_ROW_LENGTH = 90
_PHONE_WIDTH = 44
"""The characters of code that fit across a phone."""
_COLUMN_GAP = 3


def typeset(text: str, *, has_html: bool = True) -> BeautifulSoup:
    """Return the HTML of a Markdown cell, or of a task's text."""
    soup = parse(markdown(text, has_html=has_html))
    for span in soup.select(f".{COURSE_ONLY}"):
        span.decompose()
    for block in soup.select("p, li"):
        if not block.get_text().strip() and not block.find(True):
            block.decompose()
    for heading in soup.select("h2, h3, h4"):
        heading["id"] = heading.get_text().replace(" ", "-")  # Links then have the same fragments as in JupyterLab.
    for lead in soup.select("p > strong:first-child"):
        if lead.get_text() in _ASKS and lead.parent:
            _group_question(soup, lead.parent, lead)
    for image in soup.select("p > img:only-child"):
        if image.parent and not image.parent.get_text().strip():
            _make_figure(soup, image.parent, image)
    for table in soup.select("table"):
        _frame_table(soup, table)
    if recap := soup.select_one("h2#To-remember + ul"):
        recap["class"] = "recap"
    return soup


def is_still(image: Tag) -> bool:
    """Return whether an image is a screenshot of the live view or of an experiment."""
    return "figures/stills/" in str(image.get("src"))


def mark_definitions(soup: BeautifulSoup) -> None:
    """Give each term of the glossary an ID, to which the search leads."""
    for term in soup.select("p > strong:first-child"):
        term["id"] = term.get_text().removesuffix(":").replace(" ", "-")


def _group_question(soup: BeautifulSoup, paragraph: Tag, lead: Tag) -> None:
    """Put a question into one box with the folded options or the folded answer that follow it."""
    box = paragraph.wrap(soup.new_tag("div", attrs={"class": f"ask {_ASKS[lead.get_text()]}"}))
    while (details := box.find_next_sibling()) and details.name == "details":
        box.append(details)
        del details["style"]
    for prediction in predictions_in_html(str(box)):
        for details, option in zip(box.select(":scope > details"), prediction.options, strict=False):
            _mark_option(details, option)
    lead.string = lead.get_text().removesuffix(":")
    lead["class"] = "label"


def _mark_option(details: Tag, option: RenderedOption) -> None:
    details["class"] = "correct" if option.is_correct else "incorrect"
    summary = details.select("summary")[0]
    summary.clear()
    summary.append(parse(f"<b>{option.letter}</b> <span>{option.label}</span>"))


def _frame_table(soup: BeautifulSoup, table: Tag) -> None:
    """Let a table scroll, and mark one whose rows a phone shows as paragraphs, with the heading before each cell."""
    headings = [heading.get_text() for heading in table.select("thead th")]
    rows = table.select("tbody tr")
    has_sentences = len(headings) > 2 and any(len(row.get_text()) > _MAX_ROW_LENGTH for row in rows)
    is_wordy = has_sentences or _narrowest_width(table) > _PHONE_WIDTH
    table.wrap(soup.new_tag("div", attrs={"class": "table wordy" if is_wordy else "table", "tabindex": "0"}))
    if is_wordy:
        for row in rows:
            for heading, cell in zip(headings, row.select("td"), strict=False):
                cell["data-label"] = heading


def _narrowest_width(table: Tag) -> int:
    """Return the width of a table in characters if each column is only as wide as its longest word."""
    widths: dict[int, int] = {}
    for row in table.select("tr"):
        for column, cell in enumerate(row.select("th, td")):
            longest = max(map(len, cell.get_text().split()), default=0)
            widths[column] = max(widths.get(column, 0), longest)
    return sum(widths.values()) + _COLUMN_GAP * (len(widths) - 1)


def _make_figure(soup: BeautifulSoup, paragraph: Tag, image: Tag) -> None:
    """Make an image's description its caption. The one in the pixels of a still is too small on a phone."""
    paragraph.name = "figure"
    if not is_still(image):
        if description := str(image.get("alt", "")):
            paragraph.append(soup.new_tag("figcaption", attrs={"class": "caption"}, string=description))
            image["alt"] = "Figure"  # A screen reader would otherwise say the description twice.
        return
    paragraph["class"] = "still"
    image.wrap(soup.new_tag("div"))
    caption = parse("<figcaption><b>Live view</b> </figcaption>").select("figcaption")[0]
    caption.append(str(image["alt"]))
    paragraph.append(caption)
    image["alt"] = "The live view of the cluster"
