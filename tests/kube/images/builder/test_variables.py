"""Variables, quotes and patterns in a Dockerfile's words.

The table follows the cases of moby/buildkit frontend/dockerfile/shell/lex_test.go.
"""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.variables import Lexer

VARIABLES = {"HOME": "/root", "EMPTY": "", "FILE": "a.tar.gz", "LIST": "a  b"}


@pytest.mark.parametrize(
    ("word", "text"),
    [
        ("plain", "plain"),
        ("$HOME/x", "/root/x"),
        ("${HOME}x", "/rootx"),
        (r"\$HOME", "$HOME"),
        ("'$HOME'", "$HOME"),
        ('"$HOME"', "/root"),
        (r"a\b", "ab"),
        (r'"a\b"', r"a\b"),
        ("$", "$"),
        ("$UNSET", ""),
        ("${UNSET:-b}${EMPTY:-c}${EMPTY-d}", "bc"),
        ("${HOME:+set}${UNSET:+no}${EMPTY:+no}${EMPTY+yes}", "setyes"),
        ("${FILE%.*}", "a.tar"),
        ("${FILE%%.*}", "a"),
        ("${FILE#*.}", "tar.gz"),
        ("${FILE##*.}", "gz"),
        ("${FILE/./-}", "a-tar.gz"),
        ("${FILE//./-}", "a-tar-gz"),
        ("${UNSET:-$HOME}", "/root"),
        (r"${HOME/\//}", "root"),
    ],
)
def test_words_are_expanded_as_by_a_shell(word: str, text: str):
    assert Lexer().expand(word, VARIABLES).text == text


@pytest.mark.parametrize(
    ("word", "message"),
    [
        ("'open", "looking for matching single-quote"),
        ('"open', "looking for matching double-quote"),
        ("${HOME", "unsupported modifier"),
        ("${}", "bad substitution"),
        ("${HOME^^}", "unsupported modifier (^) in substitution"),
        ("${UNSET?say why}", "UNSET: say why"),
        ("${EMPTY:?}", "EMPTY: is not allowed to be empty"),
        ("${HOME:-x", "missing '}'"),
    ],
)
def test_wrong_syntax_is_an_error(word: str, message: str):
    with pytest.raises(BuildError) as error:
        Lexer().expand(word, VARIABLES)
    assert message in str(error.value)


def test_an_unquoted_value_splits_into_words_a_quoted_one_does_not():
    assert Lexer().expand("x $LIST", VARIABLES).words == ["x", "a", "b"]
    assert Lexer().expand('x "$LIST"', VARIABLES).words == ["x", "a  b"]


def test_it_is_known_which_variables_had_a_value():
    found = Lexer().expand("$HOME ${UNSET} ${OTHER:-x}", VARIABLES)
    assert (found.known, found.unknown) == ({"HOME"}, {"UNSET", "OTHER"})


@given(st.text(alphabet="ab $\"'", max_size=20))
def test_a_single_quoted_text_stays_as_it_is(text: str):
    text = text.replace("'", "")
    assert Lexer().expand(f"'{text}'", VARIABLES).text == text


@given(st.text(alphabet="ab*?\\.$/{}:%#-'\"<", max_size=15))
def test_any_word_has_a_value_or_an_error(word: str):
    try:
        Lexer().expand(word, VARIABLES)
    except BuildError as error:
        assert str(error)


@pytest.mark.parametrize("word", ["$A$A", '"$A$A"', "${A//?/$A}", "${UNSET:-$A$A}"])
def test_a_variable_that_keeps_growing_is_refused(word: str):
    lexer = Lexer()
    value = "xx"
    with pytest.raises(BuildError, match="variables insert more than 1,000,000 characters"):
        for _ in range(20):
            value = lexer.expand(word, {"A": value}).text
