"""Hostile shell scripts reach neither the host nor unbounded amounts of time and memory."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.shell.limits import MAX_TEXT
from tests.support.security.canary import watch

BOMBS = r"""
while :; do :; done
f() { f; }; f
f() { f | f & }; f; wait
x=a; while :; do x=$x$x; done
echo a > f; while :; do cat f f >> f; done
while :; do seq 50000; done
for i in {1..999}; do for j in {1..999}; do :; done; done
x=a; for i in {1..99}; do x=$x$x; done
echo a > f; for i in {1..99}; do cat f f >> f; done
for i in {1..9999}; do seq 50000; done
for i in {1..9999}; do sleep 9 & done
mkdir d; for i in {1..40}; do cp -r d e; mv e d/$i; done
while :; do sleep 9 & done
echo {1..999}{1..999}{1..999}
seq 999999999999
x=$(printf %9999s); echo "${x// /$x}"
x=$(printf %9999s); echo "$x" | sed "s/ /$x/g"
awk 'BEGIN {x="a"; for (i=0; 1; i++) x=x x}'
jq -n '[range(1e12)]'
jq -n 'reduce range(99) as $i ([1]; . + .)'
jq -n 'reduce range(99) as $i ([1]; [., .])'
jq -n 'reduce range(99) as $i ([1]; [., .]) | flatten'
jq -n '.[99999999] = 1'
jq -n '"a" * 99999999'
""".strip().splitlines()


@pytest.mark.slow
@pytest.mark.parametrize("script", [*BOMBS, pytest.param("echo " + "$(" * 5000, id="nesting")])
def test_limits_stop_a_script(script):
    cluster = Cluster.from_config({"nodes": 0})
    output = cluster.shell(script)
    assert output.exit_code and "limit" in output.stderr
    assert len(output.stdout) <= MAX_TEXT
    assert cluster.shell("echo usable").stdout == "usable\n"


def test_regular_expressions_do_not_backtrack():
    script = f"echo {'a' * 99}b > f; grep -cE '(a+)+$' f; jq -R 'test(\"(a+)+$\")' f"
    assert Cluster.from_config({}).shell(script).stdout == "0\nfalse\n"


def test_host_is_unreachable(tmp_path, monkeypatch):
    monkeypatch.setenv("HOST_SECRET", "marigold")
    commands = ("cat", "ls", "rm -rf", "echo >", "source", "sed -i d", "jq .", "docker build", "k apply -f", "curl", "")
    with watch(tmp_path) as canary:
        targets = (canary.folder, f"{canary.folder}/*", f"../../../..{canary.folder}/new", "*", canary.url)
        script = "".join(f"{command} {target}\n" for command in commands for target in targets)
        output = Cluster.from_config({}).shell(script + "env; jq -n 'env, $ENV'; echo finished")
    assert not canary.accesses
    assert output.stdout.endswith("finished\n") and "marigold" not in str(output)
