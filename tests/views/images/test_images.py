"""Questions about images: layers, origins, processes and what is inside."""

from __future__ import annotations

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.views import images
from k8scourse.views.images.layers import hidden_bytes

DOCKERFILE = """FROM node:24-slim AS deps
WORKDIR /app
COPY package*.json ./
RUN npm ci
FROM gcr.io/distroless/nodejs24-debian13:nonroot
COPY --from=deps /app/node_modules /app/node_modules
COPY . /app/
CMD ["/app/a.js"]
"""
FILES = {
    "package.json": '{"dependencies": {"express": "^5"}}',
    "package-lock.json": "{}",
    "a.js": "1",
    "docs/README.md": "r",
    ".dockerignore": "docs\n!docs/README.md\n",
}


@pytest.fixture(scope="module")
def build() -> Build:
    return Cluster(nodes=0).build(DOCKERFILE, FILES)


def test_a_file_that_a_later_layer_deletes_still_takes_space():
    text = "FROM debian:bookworm-slim\nCOPY big /big\nRUN rm /big\n"
    assert hidden_bytes(Cluster(nodes=0).build(text, {"big": {"size": 2000}})) == 2000


def test_the_four_cases_of_command_and_args(build: Build):
    answer = images.processes(build, ["node"], ["b.js"])
    assert [row[1] for row in answer.rows] == [
        '`["/nodejs/bin/node", "/app/a.js"]`',
        '`["/nodejs/bin/node", "b.js"]`',
        '`["node"]`',
        '`["node", "b.js"]`',
    ]
    assert [row[2] == "starts" for row in answer.rows] == [True, True, False, False]


def test_the_surface_is_made_of_facts():
    rows = images.surface("debian:bookworm-slim", "gcr.io/distroless/static-debian13:nonroot").to_dict()["rows"]
    assert [(row["user"], row["shells"], row["setuid"]) for row in rows] == [
        ("root", "sh, bash, dash", "8"),
        ("65532", "none", "0"),
    ]
    with pytest.raises(BuildError, match="the contents of example"):
        images.surface("example.com/mine")


def test_user_input_is_escaped(build: Build):
    html = images.processes(build, ["<script>"], [])._repr_html_()
    assert "<script>" not in html
