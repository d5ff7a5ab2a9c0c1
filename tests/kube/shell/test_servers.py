"""Which command lines can open a port."""

import pytest

from k8scourse.kube.shell.servers import may_listen


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("while true; do date; sleep 5; done", False),
        ("log() { echo $1 >> /tmp/log; }; until nc -z db 5432; do log waiting; done; exec sleep 1d", False),
        ("case $MODE in a) TRIES=3 wget -qO- web | grep ok;; esac", False),
        ("while true; do echo hello | nc -lp 8080; done", True),
        ("if true; then sleep 1; else httpd -f & fi", True),
        ("serve() { exec env PORT=80 ./server; }; serve", True),
        ("$SERVER --port 80", True),
        ("sh /scripts/start.sh", True),
        (". /scripts/start.sh", True),
        ("items=(a b)", True),
    ],
)
def test_only_a_script_of_known_clients_and_utilities_opens_no_port(script: str, expected: bool):
    assert may_listen(("/bin/sh", "-ec", script)) == expected


def test_a_long_chain_of_wrappers_does_not_overflow_the_stack():
    assert may_listen(("env",) * 5000 + ("httpd",))
