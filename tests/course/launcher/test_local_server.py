"""The address on which the course listens."""

import socket

import pytest

from k8scourse.course.launcher.local_server import address_options


@pytest.mark.parametrize(
    ("addresses", "given", "added"),
    [
        (["127.0.0.1", "::1"], [], []),
        (["127.0.0.1", "192.0.2.7"], [], ["--ip=127.0.0.1"]),
        (["192.0.2.7"], ["--ip", "::1"], []),
    ],
)
def test_a_wrong_entry_for_localhost_is_avoided(addresses, given, added, monkeypatch) -> None:
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_: [(0, 0, 0, "", (address, 0)) for address in addresses])
    assert address_options(given) == added
