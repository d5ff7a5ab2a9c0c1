"""Writes a recorded live view as a figure, which js/src/book/book-stills.js draws and plays.

The page has the last frame and all captions, so that it can be printed at once. The other frames are in a file.
"""

import json
from collections.abc import Mapping
from pathlib import PurePosixPath
from typing import Any
from urllib.parse import quote

from k8scourse.kube.machinery.duration import SECOND, human_duration
from k8scourse.publishing.book.listings import markdown, parse
from k8scourse.publishing.book.stills import Still
from k8scourse.publishing.experiment_page import pack
from k8scourse.views.drawing.markup import Html, element


def frames_file(page: str, still: Still) -> PurePosixPath:
    """Return the path of the file with a still's frames, given that of its page."""
    path = PurePosixPath(page)
    return path.with_name(f"{path.stem}-frames-{still.commands.stop}.js")


def frames_script(still: Still) -> str:
    """Return the content of that file. It is a script, because a page that is opened from a disk may not fetch data."""
    frames = [still.before, *still.steps, still.after]
    return f'document.currentScript.dataset.frames="{pack(frames)}"'


def repeats_the_picture(source: str) -> bool:
    """Return whether the commands of a `%%shell` cell only print, as text, the state that the live view draws."""
    return all(line.startswith("raft ") for line in source.splitlines()[1:])


def still_figure(still: Still, page: str, screenshot: str, *, is_answer: bool) -> Html:
    """Render a still.

    Args:
        still: The recording.
        page: The path of its page in the book.
        screenshot: The address of an image for a browser without JavaScript, or "".
        is_answer: Whether it shows the answer to a prediction, and is therefore folded.
    """
    caption = Html(parse(markdown(still.caption)).select("p")[0].decode_contents())
    fallback = element("img", src=screenshot, alt="The live view of the cluster") if screenshot else _drawing(still)
    state = json.dumps(still.after, separators=(",", ":"))
    figure = element(
        "figure",
        element("div", element("noscript", fallback), data_state=state),
        _step_list(still) if still.steps else None,
        element("figcaption", element("b", "Live view"), " ", element("span", caption)),
        class_="still",
        data_frames=quote(frames_file(page, still).name) if still.steps else None,
    )
    if not is_answer:
        return figure
    invitation = "Watch what happens" if still.steps else "Show the live view"
    summary = element("summary", element("b", invitation), " ", element("span", "Make your prediction first."))
    return element("details", summary, figure, class_="outcome")


def _drawing(still: Still) -> Html:
    """Return the scene without its copies of the style sheets, which the page has already."""
    soup = parse(still.html)
    for sheet in soup.select("style"):
        sheet.decompose()
    return Html(str(soup))


def _step_list(still: Still) -> Html:
    items = []
    for step in still.steps:
        time = element("small", "" if step.get("is_undated") else _time_between(still.before, step))
        items.append(element("li", element("span", Html(step["caption"])), " ", time))
    return element("details", element("summary", "All steps as a list"), element("ol", items), class_="steps")


def _time_between(first: Mapping[str, Any], second: Mapping[str, Any]) -> str:
    seconds = second["seconds"] - first["seconds"]
    return f"after {human_duration(seconds * SECOND)}" if seconds > 0 else ""
