"""COPY and ADD: destinations, owners and modes.

Source: moby/buildkit frontend/dockerfile/dockerfile_copy_test.go; Dockerfile reference
"""

import pytest

from tests.support.kube.building import build, contents, failure, rights, rules

SUB = {"foo.go": "f", "bar.go": "b", "sub/dir1/dir2/foo": "x"}


@pytest.mark.parametrize(
    ("copy", "arrives"),
    [
        ("*.go /gofiles/", {"gofiles/foo.go": "f", "gofiles/bar.go": "b"}),
        ("f*.go foo2.go", {"foo2.go": "f"}),
        ("sub/* /d/", {"d/dir2/foo": "x"}),
        ("sub/*/dir2/foo /d/", {"d/foo": "x"}),
        ("sub/*/dir2/foo /d/bar", {"d/bar": "x"}),
        ("sub/dir1/ d", {"d/dir2/foo": "x"}),
        ("sub/dir1/. d", {"d/dir2/foo": "x"}),
        ("sub/dir1 d", {"d/dir2/foo": "x"}),
        ("../foo.go /x", {"x": "f"}),
        ("foo.go nomatch* /", {"foo.go": "f"}),
        ("nomatch* /d/", {}),
        ("foo.go bar.go /x", {"x": "b"}),
        ('["foo.go", "/with blank"]', {"with blank": "f"}),
        ("--exclude=*.go . /d/", {"d/sub/dir1/dir2/foo": "x"}),
        ("--exclude=sub/dir1/* --exclude=!sub/dir1/dir2 sub /d/", {"d/dir1/dir2/foo": "x"}),
        ("--parents sub/dir1/dir2/foo /d/", {"d/sub/dir1/dir2/foo": "x"}),
        ("--parents sub/./dir1/dir2/foo /d/", {"d/dir1/dir2/foo": "x"}),
        ("--parents **/foo /d/", {"d/sub/dir1/dir2/foo": "x"}),
        ("--parents none*/x /d/", {}),
    ],
)
def test_what_arrives(copy: str, arrives: dict[str, str]):
    assert contents(build(f"FROM scratch\nCOPY {copy}", SUB)) == arrives


@pytest.mark.parametrize(
    ("instruction", "message"),
    [
        ("COPY nofile /", '"/nofile": not found'),
        ("COPY nodir/*.txt /", "lstat /nodir: no such file or directory"),
        ("COPY --parents nofile /", '"/nofile": not found'),
        ("COPY [a /", "syntax error in pattern"),
        ("COPY --chown=ann foo.go /", "invalid user index: -1"),
        ("COPY https://example.com/x /", "source can't be a URL for COPY"),
        ("COPY https://example.com/x.git /", "source can't be a git ref for COPY"),
        ("ADD --checksum=sha256:1 foo.go /", "checksum requires HTTP(S) or Git sources"),
        ("COPY --from=$X a b", "variable expansion is not supported for --from"),
        ("COPY --from=7 a b", "invalid stage index 7"),
    ],
)
def test_what_fails(instruction: str, message: str):
    line, text = failure(build(f"FROM scratch\n{instruction}", SUB))
    assert line == 2
    assert message in text


def test_a_file_lands_in_a_directory_that_is_there():
    found = build("FROM scratch\nCOPY sub /x/\nCOPY foo.go /x\nCOPY foo.go /y", SUB)
    assert contents(found) == {"x/dir1/dir2/foo": "x", "x/foo.go": "f", "y": "f"}


def test_a_file_lands_in_the_web_root_of_a_server_whose_other_files_are_unknown():
    found = build("FROM nginx:1.27\nCOPY foo.go /usr/share/nginx/html", SUB)
    assert rights(found, "/usr/share/nginx/html/foo.go") == "0644 0:0"


def test_a_file_cannot_replace_a_directory():
    assert "cannot replace to directory" in failure(build("FROM scratch\nCOPY sub /x/foo.go/\nCOPY foo.go /x/", SUB))[1]


def test_relative_destinations_start_at_the_workdir():
    found = build(
        """
        FROM toolbox:1
        WORKDIR /test1
        WORKDIR test2
        COPY foo.go ./
        COPY foo.go ./bar/baz
        WORKDIR ..
        COPY foo.go ../up
        """,
        SUB,
    )
    assert contents(found, "/test1") == {"test2/foo.go": "f", "test2/bar/baz": "f"}
    assert contents(found)["up"] == "f"


def test_links_are_followed_when_named_and_on_the_way():
    files = {"real/a": "1", "way": {"symlink": "real"}, "up": {"symlink": "../real/a"}}
    found = build("FROM scratch\nCOPY way/a /b\nCOPY up /c/\nCOPY . /all/", files)
    assert contents(found) == {"b": "1", "c/up": "1", "all/real/a": "1", "all/way": "-> real", "all/up": "-> ../real/a"}


def test_owners_stay_unless_chown_says_otherwise():
    found = build(
        """
        FROM toolbox:1 AS source
        RUN touch /file && chown 100:200 /file && mkdir -p /dir/sub && touch /dir/sub/nested && chown 100:200 /dir \\
         && chown 101:201 /dir/sub && chown 102:202 /dir/sub/nested
        FROM toolbox:1
        RUN mkdir /old && chown 500:600 /old
        COPY --from=source /file /
        COPY --from=source /dir /new
        COPY --from=source /dir/. /old
        COPY --from=source --chown=300:400 /dir /mine
        """
    )
    assert rights(found, "/file") == "0644 100:200"
    assert [rights(found, f"/new{path}")[5:] for path in ("", "/sub", "/sub/nested")] == ["0:0", "101:201", "102:202"]
    assert [rights(found, f"/old{path}")[5:] for path in ("", "/sub")] == ["500:600", "101:201"]
    assert [rights(found, f"/mine{path}")[5:] for path in ("", "/sub/nested")] == ["300:400", "300:400"]


def test_user_does_not_own_what_copy_brings_but_what_workdir_makes():
    found = build("FROM toolbox:1\nUSER ann\nCOPY foo.go /x\nWORKDIR /w/z", SUB)
    assert rights(found, "/x") == "0644 0:0"
    assert rights(found, "/w/z") == "0755 7:8"


def test_names_mean_those_of_the_image_and_unknown_ones_are_root():
    found = build("FROM toolbox:1\nCOPY --chown=ann foo.go /a\nCOPY --chown=bob:5 foo.go /b", SUB)
    assert (rights(found, "/a"), rights(found, "/b")) == ("0644 7:8", "0644 0:5")


@pytest.mark.parametrize(
    ("mode", "becomes"), [("755", "0755"), ("0", "0000"), ("u=rwx,go=rx", "0755"), ("+x", "0755"), ("go-r", "0600")]
)
def test_chmod_takes_numbers_and_letters(mode: str, becomes: str):
    assert rights(build(f"FROM scratch\nCOPY --chmod={mode} foo.go /x", SUB), "/x") == f"{becomes} 0:0"


def test_a_numeric_chmod_counts_for_new_directories_too():
    found = build("FROM scratch\nCOPY --chmod=777 foo.go /parent/foo\nCOPY --chmod=770 foo.go /parent/sub/foo", SUB)
    assert (rights(found, "/parent"), rights(found, "/parent/sub")) == ("0777 0:0", "0770 0:0")


def test_add_unpacks_archives_and_copy_does_not():
    files = {"a.tar": {"tar": {"x/y": "1"}}}
    assert contents(build("FROM scratch\nADD a.tar /d/", files)) == {"d/x/y": "1"}
    assert contents(build("FROM scratch\nCOPY a.tar /d/", files)) == {"d/a.tar": None}
    assert contents(build("FROM scratch\nADD --unpack=false a.tar /d/", files)) == {"d/a.tar": None}


def test_link_does_not_follow_links_of_the_image():
    made = "FROM toolbox:1\nRUN mkdir /real && ln -s /real /way\n"
    assert contents(build(f"{made}COPY foo.go /way/", SUB), "/real") == {"foo.go": "f"}
    assert contents(build(f"{made}COPY --link foo.go /way/", SUB), "/real") == {}


def test_an_undefined_variable_copies_everything():
    found = build("FROM scratch\nCOPY $SRC /app/", SUB)
    assert len(contents(found, "/app")) == 3
    assert rules(found) == [(2, "UndefinedVar")]
