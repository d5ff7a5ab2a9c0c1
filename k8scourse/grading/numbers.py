"""Reads and writes points as people and learning systems do."""

import re

_NUMBER = re.compile(r"(?P<whole>-?[0-9]+(?:[.,'’\s][0-9]{3})*?)(?:[.,](?P<decimals>[0-9]+))?")
"""The last point or comma is the decimal separator, because an LMS writes a large number with its decimals."""


def parse_number(cell: str) -> float | None:
    """Parse a cell such as 7.5, 7,5 or 1,000.00, or return None if it is not a number."""
    match = _NUMBER.fullmatch(cell.strip())
    return float(f"{re.sub(r'[^-0-9]', '', match['whole'])}.{match['decimals'] or 0}") if match else None


def format_number(value: float) -> str:
    """Format a number with a decimal point and at most two decimals, which every supported LMS accepts."""
    return f"{value:.2f}".rstrip("0").rstrip(".")
