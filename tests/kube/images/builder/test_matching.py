"""Patterns of .dockerignore and the wildcards of COPY.

The table follows the cases of moby/patternmatcher patternmatcher_test.go TestMatches.
"""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.matching import compile_glob, matches, read_patterns


@pytest.mark.parametrize(
    ("pattern", "path", "fits"),
    [
        ("**", "dir/file", True),
        ("**/dir2/*", "dir/dir2/file", True),
        ("**file", "dir/myfile", True),
        ("**/file", "dir/myfile", False),
        ("**/file", "file", True),
        ("a**/*.txt", "a/dir/dir/file.txt", True),
        ("a/*.txt", "a/dir/file.txt", False),
        ("a/*.txt", "a/file.txt", True),
        ("a[b-d]e", "ace", True),
        ("a[^b-d]e", "ace", False),
        ("abc.def", "abcZdef", False),
        ("abc?def", "abcZdef", True),
        ("abc/**", "abc", False),
        ("abc/**", "abc/def/ghi", True),
        ("node_modules", "pkg/node_modules", False),
        ("node_modules", "node_modules/x/y", True),
        (r"a\*b", "a*b", True),
        (r"a\*b", "axb", False),
        ("a(b)+$", "a(b)+$", True),
    ],
)
def test_patterns_fit_paths(pattern: str, path: str, fits: bool):
    assert matches(read_patterns([pattern]), path)[0] == fits


def test_the_last_pattern_that_fits_decides():
    assert not matches(read_patterns(["**", "!util/web"]), "util/web/foo")[0]
    assert matches(read_patterns(["**", "!util/web", "util/web/foo"]), "util/web/foo")[0]


def test_an_exclamation_mark_alone_is_no_pattern():
    with pytest.raises(BuildError, match="illegal exclusion pattern"):
        read_patterns(["!"])


NAMES = st.lists(st.sampled_from(["a", "b", "ab", ".c", "a.b"]), min_size=1, max_size=4)
PATTERNS = st.lists(st.sampled_from(["a", "*", "**/a", "a/*", "**", "*.b", "a/**", "**/.c", "?b"]), max_size=5)


@given(NAMES, PATTERNS)
def test_walking_down_a_tree_returns_the_same_answer_as_asking_for_a_path(names: list[str], lines: list[str]):
    patterns = read_patterns(lines)
    parent: tuple[bool, ...] = ()
    answer = False
    for end in range(1, len(names) + 1):
        answer, parent = matches(patterns, "/".join(names[:end]), parent)
    assert answer == matches(patterns, "/".join(names))[0]


@pytest.mark.parametrize(
    ("pattern", "path", "fits"),
    [
        ("*.js", "a.js", True),
        ("*.js", "a/b.js", False),
        ("*", ".env", True),
        ("a?c", "abc", True),
        ("[a-c]x", "bx", True),
        ("[^a-c]x", "bx", False),
        (r"\*", "*", True),
    ],
)
def test_wildcards_stay_in_their_directory(pattern: str, path: str, fits: bool):
    assert bool(compile_glob(pattern).fullmatch(path)) == fits


@pytest.mark.parametrize("pattern", ["[", "[]", "[a", "[a-", "a\\", "[-a]"])
def test_a_set_must_be_closed(pattern: str):
    with pytest.raises(BuildError, match="syntax error in pattern"):
        compile_glob(pattern)
