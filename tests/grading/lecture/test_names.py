"""Names are taken out of what learners wrote."""

import pytest

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.lecture.names import NameFilter, name_words, names_in

CLASS = [Learner("s48213", "José Okafor", "jo.k@example.org"), Learner("80", "Will Page")]


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("kubectl run jose-test --port=80", "kubectl run someone-test --port=80"),
        ("# by JOSÉ, jo.k@example.org", "# by someone, someone"),
        ("name: okaforweb", "name: someoneweb"),
        ("s48213_policy.yaml", "someone_policy.yaml"),
        ("name: front-page, willing: true", "name: front-page, willing: true"),
    ],
)
def test_a_name_goes_in_any_spelling_unless_the_task_has_that_word(typed: str, shown: str) -> None:
    assert NameFilter(name_words(CLASS), "Visitors get the page.").rename(typed) == shown


def test_prose_keeps_an_ordinary_word_that_is_also_a_classmates_name() -> None:
    assert NameFilter(name_words(CLASS)).hide_capitalized("Will and s48213 say it will.") == "… and … say it will."


@pytest.mark.parametrize(
    ("name", "typed"),
    [("Søren Łukasiewicz", "Soren Soeren Lukasiewicz"), ("Jörg Weiß", "joerg weiss"), ("Þóra Đặng", "thora dang")],
)
def test_a_name_goes_when_it_is_typed_in_ascii(name: str, typed: str) -> None:
    assert set(NameFilter(name_words([Learner("s1", name)])).rename(typed).split()) == {"someone"}


@pytest.mark.parametrize(
    ("name", "typed", "shown"),
    [
        ("王小明", "我是王小明，小明觉得Pod会重启", "我是…，…觉得Pod会重启"),
        ("山田\u3000花子", "山田です。花子より", "…です。…より"),
        ("김민수", "민수는 Pod를", "…는 Pod를"),
        ("Ada King", "我和Ada一起", "我和…一起"),
        ("Иван Петров", "сказал ивану", "сказал …у"),
        ("דוד לוי", "אני ודוד", "אני ו…"),
        ("राहुल शर्मा", "राहुल ने कहा", "… ने कहा"),
        ("Zoë Park", "Zoe\u0308 said", "… said"),
        ("İlker Can", "İlker said", "… said"),
    ],
)
def test_a_name_goes_in_any_script(name: str, typed: str, shown: str) -> None:
    words = names_in(typed, name_words([Learner("s1", name)]))
    assert NameFilter(words).hide_capitalized(typed) == shown
