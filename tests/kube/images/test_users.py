"""Resolution of USER, following containerd's WithUser."""

import pytest

from k8scourse.kube.images.users import UnknownUserError, user_of
from k8scourse.kube.shell.tree import Owner, tree_of

ROOT = tree_of(
    {
        "/etc/passwd": "root:x:0:0::/:/bin/sh\napp:x:7:8::/:/bin/sh\n",
        "/etc/group": "root:x:0:\nstaff:x:50:\n",
    }
)


@pytest.mark.parametrize(
    ("text", "user", "group"),
    [("", 0, 0), ("7", 7, 8), ("9", 9, 0), ("app", 7, 8), ("app:staff", 7, 50), ("9:9", 9, 9), ("9:staff", 9, 50)],
)
def test_numbers_need_no_entry_and_names_do(text: str, user: int, group: int):
    assert user_of(text, ROOT) == Owner(user, group)


@pytest.mark.parametrize(("text", "words"), [("nobody", "no users found"), ("7:none", "no groups found")])
def test_unknown_names_keep_a_container_from_being_made(text: str, words: str):
    with pytest.raises(UnknownUserError, match=words):
        user_of(text, ROOT)
    with pytest.raises(UnknownUserError):
        user_of(text, tree_of({}))


def test_user_names_of_an_unknown_image_are_not_resolved():
    assert user_of("app", None) is None
