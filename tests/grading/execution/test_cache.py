"""Results are reused, and a corrupt cache file only causes recomputation."""

from k8scourse.grading.execution.cache import FILE, LruResultCache, SqliteResultCache


def test_the_text_that_was_not_asked_for_longest_goes_first() -> None:
    known = LruResultCache(2)
    known.put("a", "1")
    known.put("b", "2")
    assert known.get("a") == "1"
    known.put("c", "3")
    assert [known.get(key) for key in "abc"] == ["1", None, "3"]


def test_the_next_run_knows_what_this_one_found(tmp_path) -> None:
    first = SqliteResultCache(tmp_path / FILE)
    first.put("key", "text")
    first.close()
    second = SqliteResultCache(tmp_path / FILE)
    assert (second.get("key"), second.get("other")) == ("text", None)
    second.close()


def test_a_file_that_cannot_be_used_is_done_without(tmp_path) -> None:
    (tmp_path / FILE).write_bytes(b"no database" * 100)
    for known in (
        SqliteResultCache(tmp_path / FILE),
        SqliteResultCache(tmp_path / "missing" / FILE),
    ):
        known.put("key", "text")
        assert known.get("key") == "text"
        known.close()
