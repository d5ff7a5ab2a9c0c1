"""Typos in the names of well-known images."""

import pytest

from k8scourse.kube.images.behavior import image_of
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


@pytest.mark.parametrize(
    ("image", "pulls"),
    [
        ("curlimages/curl:lastest", False),
        ("docker.io/curlimages/curl:Latest", False),
        ("hashicorp/http-echo:latets", False),
        ("nginxinc/nginx-unprivileged:1.27-apline", False),
        ("gcr.io/distroless/static-debian13:nonrot", False),
        ("curlimages/curl:latest", True),
        ("curlimages/curl:7.88.1", True),
        ("curlimages/curl:curl-7_65_3", True),
        ("curlimages/curl:test", True),
        ("nginxinc/nginx-unprivileged:stable-alpine3.21-slim", True),
        ("registry.k8s.io/ingress-nginx/controller:v1.12.0-beta.0", True),
        ("gcr.io/distroless/static-debian13:debug-nonroot", True),
        ("corp.example/app:lastest", True),
    ],
)
def test_a_known_image_pulls_unless_its_tag_is_misspelled(image: str, pulls: bool):
    assert image_of(image, {}).pulls is pulls
