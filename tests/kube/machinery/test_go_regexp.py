"""Patterns as Go reads them."""

import pytest

from k8scourse.kube.machinery.go_regexp import PatternError, compile_pattern


@pytest.mark.parametrize(
    ("pattern", "text", "fits"),
    [
        (r"^\d+$", "12", True),
        (r"^\d+$", "١٢", False),  # digits are ASCII
        ("^a$", "a\n", False),  # Python's $ would stop before the line end
        (r"^[[:alpha:]]+$", "ab", True),
        (r"^\pL+$", "é", True),
        (r"(?i)^ab$", "AB", True),
        ("b", "abc", True),
    ],
)
def test_patterns_match_as_in_go(pattern: str, text: str, fits: bool):
    assert bool(compile_pattern(pattern).search(text)) is fits


@pytest.mark.parametrize(
    ("pattern", "message"),
    [
        ("[", "error parsing regexp: missing closing ]: `[`"),
        ("(a", "error parsing regexp: missing closing ): `(a`"),
        ("(?!a)", "error parsing regexp: invalid or unsupported Perl syntax: `(?!`"),
        (r"(a)\1", r"error parsing regexp: invalid escape sequence: `\1`"),
        ("*", "error parsing regexp: missing argument to repetition operator: `*`"),
    ],
)
def test_what_go_does_not_know_is_an_error_in_its_words(pattern: str, message: str):
    with pytest.raises(PatternError) as caught:
        compile_pattern(pattern)
    assert str(caught.value) == message
