"""Reading the predictions from a lesson."""

import json
from types import SimpleNamespace

from k8scourse.course.learner import predictions
from k8scourse.course.learner.predictions import prediction_key

QUESTION = """**Predict:** is the [Pod](https://example.com) **ready**?

<details><summary>A. <code>a &lt; b</code></summary>

> **Incorrect.** It is **not**.

</details>
<details><summary>B. No</summary>

> **Correct.** It waits.

</details>
"""


def test_a_key_depends_on_the_words_but_not_on_markup_or_the_order_of_the_options():
    key = prediction_key("Is `web` ready?", ["`yes`", "no"])
    assert key == prediction_key("Is web ready?", ["no", "yes"])
    assert key != prediction_key("Is web ready?", ["never", "yes"])
    assert key != prediction_key("Is db ready?", ["no", "yes"])


def test_a_prediction_comes_with_two_earlier_cells_and_the_one_that_follows_it_directly(tmp_path, monkeypatch):
    sources = ["%%shell\none", "%%manifest a.yaml\ntwo", "%%shell\nthree", QUESTION, "Text", QUESTION, "%%shell\nfour"]
    (tmp_path / "lesson.ipynb").write_text(json.dumps({"cells": [{"source": [source]} for source in sources]}))
    monkeypatch.setattr(predictions, "content_file", lambda _, name: tmp_path / name)
    first, second = predictions._read_predictions(SimpleNamespace(file="lesson.ipynb"))
    assert first.question == "is the Pod ready?"
    assert first.options == (("`a < b`", False, "It is not."), ("No", True, "It waits."))
    assert first.before == ("# File: a.yaml\ntwo", "three")
    assert (first.after, second.after) == ("", "four")
