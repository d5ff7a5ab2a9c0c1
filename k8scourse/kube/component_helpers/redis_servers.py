"""How KEDA and redis-cli reach the lists that applications keep in Redis containers."""

from collections.abc import Sequence
from typing import Protocol

from k8scourse.kube.component_helpers.http_messages import Effect
from k8scourse.kube.machinery.objects import Object


class RedisServers(Protocol):
    """All Redis containers of a cluster. The kubelet provides this service."""

    def read_list(self, client: Object, address: str, password: str, name: str) -> list[str]:
        """Return a list as the Pod *client* gets it from the server at *address*, which is HOST:PORT.

        The client logs in with HELLO, as KEDA's does, so a server that needs no password accepts any.
        Raises PermissionError with the server's message, or ConnectionError.
        """
        ...

    def run_command(
        self, client: Object, address: str, password: str, words: Sequence[str]
    ) -> tuple[str, tuple[Effect, ...]]:
        """Return the output of a list command such as `rpush NAME VALUE`, and its writes, which are not applied yet.

        Raises the same errors as `read_list`.
        """
        ...
