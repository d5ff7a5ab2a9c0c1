"""Reads the YAML files of this package."""

from collections.abc import Mapping
from functools import cache
from importlib import resources
from typing import Any

from k8scourse.kube.machinery.yaml import read_documents


@cache
def read_data(name: str) -> Mapping[str, Any]:
    """Return the content of a file. It is shared, so do not change it."""
    return read_documents(resources.files("k8scourse.upgrades").joinpath(name).read_text("utf-8"), name)[0].value
