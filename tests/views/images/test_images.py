"""Questions about images: layers, origins, processes and what is inside."""

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.views import images
from k8scourse.views.images.image_table import ImageTable
from k8scourse.views.images.layers import hidden_bytes
from tests.support.views.reading import table_rows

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


@pytest.mark.parametrize(("user", "shown"), [("0:1000", "root"), ("1000:0", "1000")])
def test_only_executables_outside_libraries_count_as_programs(user, shown):
    text = f"""FROM scratch
        COPY --chmod=4755 perl /bin/
        COPY --chmod=700 pip /bin/
        COPY sh /bin/
        COPY --chmod=755 sh /lib/
        USER {user}"""
    built = Cluster(nodes=0).build(text, dict.fromkeys(["perl", "pip", "sh"], "x"))
    table = images.surface(built, "gcr.io/distroless/static-debian13:nonroot")
    assert table.rows[0][1:] == (shown, "2", "none", "perl", "pip", "1", "4B")
    assert table.sentence
    assert images.processes(built, ["perl"], []).rows[0] == ("neither", "`[]`", "no command specified")


def test_a_table_is_aligned_as_text_and_has_no_empty_row_header_as_html():
    table = ImageTable("Images", ("id", "size"), (("`long`", "1"), ("", "")), "A note.")
    assert str(table) == "ID     SIZE\nlong   1\n\nA note."
    assert table_rows(table._repr_html_()) == [["id", "size"], ["long", "1"], ["–", ""]]
