"""How the built-in tasks were in earlier releases, with which work may have been assigned."""

from collections.abc import Mapping
from typing import Any

from k8scourse.upgrades.data_files import read_data


def built_in_versions(task_id: str) -> Mapping[str, Mapping[str, Any]]:
    """Return the fields that have changed since each earlier version of a task, with their old values."""
    return read_data("earlier_versions.yaml").get(task_id, {})
