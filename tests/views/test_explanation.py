"""The HTML of an explanation."""

import pytest

from k8scourse.analysis.explanation import Explanation, ExplanationStep, Note, NoteKind
from k8scourse.cluster.origins import SourceLocation
from k8scourse.views.explanation import render_html
from tests.support.views.reading import texts, values


@pytest.mark.parametrize("tone", ["good", "bad", "plain"])
def test_an_explanation_has_its_tone_its_origin_its_steps_in_order_and_its_notes(tone):
    place = SourceLocation("web.yaml", 7, 3)
    steps = (
        ExplanationStep(0, "you", "created it", place=place),
        ExplanationStep(61 * 10**9, "scheduler", "tried ", ("n1",)),
    )
    html = render_html(Explanation("pod web", "It waits.", tone, place, steps, (Note(NoteKind.REMEDY, "Add a node."),)))
    assert values(html, "class", "svg") == [f"k8s-glyph k8s-{tone}"]
    assert texts(html, "p") == ["It waits.", "defined in web.yaml, line 7", "Note: Add a node."]
    assert texts(html, "ol/li") == ["00:00:00 you: created it web.yaml:7:3", "00:01:01 scheduler: tried n1"]
