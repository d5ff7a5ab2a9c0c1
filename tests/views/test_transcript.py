"""Commands with their output in a notebook."""

import pytest

from k8scourse.kube.kubectl import Output
from k8scourse.kube.kubectl.output import format_note
from k8scourse.views.transcript import Transcript
from tests.support.views.building import (
    cluster_after,
)
from tests.support.views.reading import find, text_of, texts


def test_commands_have_prompts_and_notes_come_last():
    printed = cluster_after("").shell("echo '<b>'")
    transcript = Transcript([("# why\n\nls -l \\\n  --all a-b", Output(notes=("assumed",))), ("echo", printed)])
    blocks = ["# why\n$ ls -l \\\n>   --all a-b", "$ echo\n<b>", format_note("assumed")]
    html = transcript._repr_html_()
    assert str(transcript) == "\n".join(blocks)
    assert texts(html, "pre") + texts(html, "p") == blocks
    assert texts(html, "b/span") == ["-l", "--all"]


@pytest.mark.parametrize(
    ("text", "scrolls", "messages"),
    [
        ("NAME   AGE", True, []),
        ("+----+", True, []),
        ("REVISION  CHANGE-CAUSE", True, []),
        ("Name:  web", False, []),
        ("LAST SEEN   MESSAGE\n5s          It started", False, ["MESSAGE", "It started"]),
    ],
)
def test_tables_scroll_and_other_text_and_events_wrap(text, scrolls, messages):
    html = Transcript([("show", cluster_after("").shell(f"echo '{text}'"))])._repr_html_()
    [block] = find(html, "pre")
    assert block.attrib["style"].endswith("pre" if scrolls else "pre-wrap")
    assert ("tabindex" in block.attrib) == scrolls
    assert (text_of(block), texts(html, "pre/span")) == (f"$ show\n{text}", messages)


def test_the_line_end_of_an_http_header_is_not_shown_as_a_control_code():
    transcript = Transcript([("curl", cluster_after("").shell(r"printf 'HTTP/1.1 200 OK\r\n'"))])
    assert "\\r" not in transcript._repr_html_()
