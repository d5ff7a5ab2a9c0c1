"""Scaling of integer-or-percentage values (staging/src/k8s.io/apimachinery/pkg/util/intstr)."""


def scaled_value(value: int | str | None, total: int, *, round_up: bool) -> int:
    """Return an integer unchanged, a percentage scaled to *total*, or 0 for None."""
    if value is None:
        return 0
    if isinstance(value, int):
        return value
    product = int(value.removesuffix("%")) * total
    # Use integer arithmetic to avoid floating-point rounding errors.
    return -(-product // 100) if round_up else product // 100
