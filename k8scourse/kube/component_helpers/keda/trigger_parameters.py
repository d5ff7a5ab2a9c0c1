"""Access to trigger parameters for validation rules."""

from collections.abc import Mapping

Values = Mapping[str, str]


class TriggerParameters:
    """The parameters of one trigger, including defaults. *is_source* means that a formula uses it."""

    def __init__(self, values: Values, *, is_source: bool) -> None:
        self._values = values
        self.is_source = is_source

    def __getitem__(self, name: str) -> str:
        return self._values.get(name, "")

    def number(self, name: str) -> float:
        """Return a numeric parameter, or 0 if it is unset."""
        return float(self[name] or 0)

    def is_enabled(self, name: str) -> bool:
        """Return whether a boolean parameter is true."""
        return self[name].lower() in ("1", "t", "true")

    def has_any(self, *names: str) -> bool:
        """Return whether any of the parameters is set."""
        return any(self[name] for name in names)

    def is_partially_set(self, *names: str) -> bool:
        """Return whether some but not all of the parameters are set."""
        return 0 < sum(bool(self[name]) for name in names) < len(names)
