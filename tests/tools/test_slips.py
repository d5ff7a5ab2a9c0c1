"""The generator of slips, and how it judges two runs."""

import pytest

from tools.parity.slips import AGREE, HANGS, HARMS, Run, slips, verdict


def test_each_kind_of_slip_is_made_but_not_in_a_containers_command() -> None:
    lines = {" ".join(word or "''" for word in slip) for slip in slips(("exec", "pod/a", "--as=b", "--", "ls", "/"))}
    assert {
        "exec '' --as=b -- ls /",
        "exec pod/ --as=b -- ls /",
        "exec --as=b -- ls /",
        "exec pod/a pod/a --as=b -- ls /",
        "pod/a exec --as=b -- ls /",
        "exec pod/a --as -- ls /",
    } <= lines
    assert all(line.endswith(" /") for line in lines)


@pytest.mark.parametrize(
    ("built_in", "expected"),
    [(Run(1, "", {}), AGREE), (Run(1, "", {"pods/default/a": None}), HARMS), (Run(None, "", {}), HANGS)],
)
def test_a_write_or_a_hang_fails_where_the_real_kubectl_refuses(built_in: Run, expected: str) -> None:
    assert verdict(built_in, Run(1, "", {})) == expected
