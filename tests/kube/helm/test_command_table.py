"""Every flag of real Helm works or says that it is not simulated."""

import re

import pytest

from k8scourse import Cluster
from k8scourse.kube.helm import command_table
from tests.support.kube.helm import RealHelm


@pytest.mark.slow
def test_no_flag_of_real_helm_is_called_unknown(real_helm: RealHelm) -> None:
    for command in command_table.table()["commands"]:
        listing = real_helm(*command.split(), "--help").stdout.partition("Flags:")[2]
        simulated = {name: flag.short or "" for name, flag in command_table.flags_of(command).items()}
        known = {"help": "h", **simulated, **command_table.other_flags_of(command)}
        for short, name in re.findall(r"^ +(?:-(\w), )?--([\w-]+)", listing, re.MULTILINE):
            assert short in ("", known[name]), (command, name)


@pytest.mark.parametrize(
    ("flag", "is_real"),
    [("-l a=b", True), ("--selector a=b", True), ("--qps 1", True), ("-z", False), ("--set a=b", False)],
)
def test_only_a_real_flag_is_reported_as_not_simulated(cluster: Cluster, flag: str, *, is_real: bool) -> None:
    output = cluster.shell(f"helm list {flag}")
    assert (output.ok, bool(output.missing), "unknown" in output.stderr) == (False, is_real, not is_real)
