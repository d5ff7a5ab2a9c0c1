"""The votes, the slides and the book find the predictions that the page offers."""

import pytest

from k8scourse.content.predictions import plain_text, predictions_in_markdown
from k8scourse.content.questions import option_key
from k8scourse.publishing.book.prose import typeset

CELL = """\
**Predict:** You delete the *only* Pod.
What follows?

<details><summary>A. Nothing &lt; something.</summary>

> **Incorrect.** The ReplicaSet notices.

</details>
<details><summary>B. A new Pod.</summary>

> **Correct.** The ReplicaSet replaces it.

</details>
"""


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("", ""),
        ("<details><summary>", "<details>\n<summary>"),
        ("<details>", '<details style="margin: 0">\n\n'),
        ("new Pod", "<b>new</b> <code>Pod</code>"),
        ("**Correct.**", "__Correct.__"),
        ("notices.", "notices.<br>\n>\n> Then it acts.</span>"),
    ],
)
def test_another_way_to_write_a_prediction_has_the_same_votes_and_the_same_answer(old: str, new: str) -> None:
    cell = CELL.replace(old, new)
    [prediction] = predictions_in_markdown(cell)
    assert plain_text(prediction.question) == "You delete the only Pod.\nWhat follows?"
    counted = [(option_key(plain_text(option.label)), option.is_correct) for option in prediction.options]
    assert counted == [(option_key("Nothing < something."), False), (option_key("A new Pod."), True)]
    in_book = typeset(cell).select(".prediction details")
    assert [(option_key(one.summary.get_text()[2:]), one["class"] == "correct") for one in in_book] == counted


def test_the_options_end_at_the_first_element_that_is_none() -> None:
    [prediction] = predictions_in_markdown(CELL.replace("B. A new Pod.", "A hint"))
    assert len(prediction.options) == 1


def test_an_example_in_a_code_block_is_no_prediction() -> None:
    assert predictions_in_markdown(f"```\n{CELL}```") == []
