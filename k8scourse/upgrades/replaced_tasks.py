"""The built-in tasks that no longer exist, although saved work may name them."""

from collections.abc import Mapping

from k8scourse.upgrades.data_files import read_data


def replaced_tasks() -> Mapping[str, str]:
    """Return the title of each task that an earlier release had, by its ID."""
    return read_data("replaced_tasks.yaml")
