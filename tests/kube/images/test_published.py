"""Typos in the names of well-known images."""

from __future__ import annotations

import pytest

from k8scourse.kube.images.published import is_missing_tag, suggest_image_name
from k8scourse.kube.images.reference import parse_image


@pytest.mark.parametrize(
    ("image", "missing"),
    [
        ("nginx", False),
        ("nginx:1.27", False),
        ("nginx:1.27.5-alpine-slim", False),
        ("nginx:stable-alpine3.20", False),
        ("postgres:16-bookworm", False),
        ("mongo:4.4-focal", False),
        ("debian:stable-slim", False),
        ("debian:stable-20250101-slim", False),
        ("redis:8.10-alpine", False),
        ("memcached:1.14", False),
        ("nvidia/cuda:latest", True),
        ("nginx:1.161", True),
        ("nginx:v1.27", True),
        ("nginx:latst", True),
        ("busybox:1.99", True),
        ("nginx:nothere-1", True),
        ("example.com/nginx:nope", False),
        ("my-app:v1", False),
    ],
)
def test_tags(image: str, missing: bool):
    assert is_missing_tag(parse_image(image)) is missing


@pytest.mark.parametrize(
    ("image", "meant"),
    [
        ("ngnix", "nginx"),
        ("postgress:16", "postgres"),
        ("nginx", ""),
        ("app", ""),
        ("web", ""),
        ("example.com/ngnix", ""),
    ],
)
def test_names(image: str, meant: str):
    assert suggest_image_name(parse_image(image)) == meant
