"""Which lines of an output or an edit are shown."""

import pytest

from k8scourse.checking.wording.listings import command_listing, edit_listing, without_margin, without_trailing_context


@pytest.mark.parametrize(
    ("lines", "patterns", "shown"),
    [
        ("abcdefghij", [], "abcdefghij"),
        ("abcdefghijk", [], "abcde...ghijk"),
        ("abcdefghij", ["e"], "abcd> efghij"),
        ("abcdefghijk", ["e", "k"], "...d> ef...j> k"),
        (["NAME  READY", *"abcdefghij"], ["e"], "NAME  READY...d> ef..."),
        (["A:", "B:", " C:", " D:", "  x", "  y", "  z", *"abcd"], ["z"], "...B:...D:...y>   za..."),
        (
            ["1  Warning  no room", "2  Warning  no room", *"abcdefghi"],
            ["Warning *room"],
            "...> 2  Warning  no room...",
        ),
    ],
)
def test_a_long_output_keeps_its_decisive_lines_with_their_context_or_else_its_ends(lines, patterns, shown):
    listing = command_listing("ls", "\n".join(lines), patterns)
    assert "".join(str(line).strip() for line in listing.lines) == shown
    assert (listing.kind == "table") == shown.startswith("NAME")


def test_a_compact_diff_has_the_line_above_each_change_and_no_common_margin():
    before = "".join(f"    {letter}\n" for letter in "abcdefg")
    listing = edit_listing("a.yaml", before, before.replace("b", "  x").replace("    f\n", ""), context=1)
    compact = without_margin(without_trailing_context(listing))
    assert str(compact).splitlines() == ["a.yaml:", "  a", "- b", "+   x", "  ...", "  e", "- f"]
