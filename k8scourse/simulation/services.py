"""Lets a component find another one by its interface, without importing its implementation."""

from typing import Any, TypeVar

Service = TypeVar("Service")


class Services:
    """At most one provider for each interface. A fork starts empty, so providers register in their `__init__`."""

    def __init__(self) -> None:
        self._providers: dict[type, Any] = {}

    def provide(self, interface: type[Service], provider: Service) -> None:
        """Register *provider* for *interface*."""
        self._providers[interface] = provider

    def find(self, interface: type[Service]) -> Service | None:
        """Return the provider of an optional *interface*, or None."""
        return self._providers.get(interface)

    def require(self, interface: type[Service]) -> Service:
        """Return the provider of *interface*. Raises KeyError if there is none."""
        return self._providers[interface]
