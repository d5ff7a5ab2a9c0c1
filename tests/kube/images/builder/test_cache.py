"""Which steps run again, and what layers hold.

Source: Docker's pages on the build cache; moby/buildkit solver/llbsolver/ops
"""

from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.kube.images.builder.builder import Builder
from k8scourse.kube.images.builder.context import BuildContext
from k8scourse.kube.images.builder.snapshot import apply_layer
from k8scourse.kube.shell.tree import WHITEOUT, Directory, File, find
from tests.support.kube.building import build, contents, rebuilt

NODE = """
FROM toolbox:1
ARG LEVEL=1
WORKDIR /app
COPY package.json ./
RUN npm ci
COPY . .
LABEL a=b
CMD ["server.js"]
"""
FILES = {"package.json": "{}", "server.js": "1", "README.md": "r", ".dockerignore": "*.md\n.dockerignore"}


def again(files: dict[str, object], dockerfile: str = NODE, arguments: dict[str, str] | None = None) -> list[int]:
    """The lines that run again after *files* have changed."""
    builder, context = Builder(effects=()), BuildContext(FILES)
    build(NODE, context, builder=builder)
    return rebuilt(build(dockerfile, context.with_files(files), builder=builder, arguments=arguments))


def test_nothing_runs_again_when_nothing_has_changed():
    assert again({}) == []


def test_a_change_runs_its_step_again_and_all_below():
    assert again({"server.js": "2"}) == [6]
    assert again({"package.json": "{ }"}) == [4, 5, 6]


def test_what_is_ignored_does_not_count():
    assert again({"README.md": "other"}) == []


def test_metadata_runs_nothing_again():
    assert again({}, NODE.replace("LABEL a=b", "EXPOSE 80")) == []


def test_an_argument_runs_later_commands_again_but_no_copies_before_them():
    assert again({}, arguments={"LEVEL": "2"}) == [5, 6]


def test_a_copy_from_a_stage_asks_for_content_not_for_history():
    text = "FROM toolbox:1 AS a\nCOPY {} /x/\nRUN touch /out\nFROM scratch\nCOPY --from=a /out /"
    builder = Builder(effects=())
    build(text.format("one"), {"one": "1", "two": "2"}, builder=builder)
    assert rebuilt(build(text.format("two"), {"one": "1", "two": "2"}, builder=builder)) == [2, 3]


def test_old_content_is_still_known():
    builder, context = Builder(effects=()), BuildContext(FILES)
    for text in ("1", "2"):
        build(NODE, context.with_files({"server.js": text}), builder=builder)
    assert rebuilt(build(NODE, context, builder=builder)) == []


def test_deleting_later_saves_nothing():
    found = build("FROM toolbox:1\nCOPY big /big\nRUN rm /big", {"big": {"size": 1000}})
    assert found.size == 1000
    assert "big" not in contents(found)
    assert found.layers[1].files.entries["big"] is WHITEOUT


def test_changing_permissions_later_stores_the_file_again():
    assert build("FROM toolbox:1\nCOPY big /\nRUN chmod +x /big", {"big": {"size": 1000}}).size == 2000


def test_a_directory_that_is_made_again_hides_what_was_in_it():
    found = build("FROM toolbox:1\nCOPY a /d/a\nRUN rm -r /d && mkdir /d && touch /d/b", {"a": "1"})
    assert contents(found, "/d") == {"b": ""}
    root = found.base.root
    for layer in found.layers:
        root = apply_layer(root, layer.files)
    assert root.digest == found.root.digest


COMMANDS = st.sampled_from(
    [
        "COPY a /a",
        "COPY a /d/a",
        "COPY . /d/",
        "COPY --chown=1 a /d/e/",
        "RUN rm -rf /d",
        "RUN mkdir -p /d/e && touch /d/e/f",
        "RUN rm -f /a",
        "RUN mv /d /c || true",
        "RUN chmod 700 /d || true",
        "WORKDIR /d/w",
        "RUN cp -r /d /copy || true",
    ]
)


@settings(max_examples=60, deadline=None)
@given(st.lists(COMMANDS, max_size=6))
def test_the_layers_laid_on_each_other_are_the_image(commands: list[str]):
    found = build("\n".join(["FROM toolbox:1", *commands]), {"a": "1", "s/b": "2"})
    if found.error is not None:
        return
    root = found.base.root
    for layer in found.layers:
        root = apply_layer(root, layer.files)
        assert root.digest == layer.root.digest


def test_a_shared_context_is_never_changed():
    context = BuildContext({"d/a": "1"})
    before = context.sent.digest
    build("FROM scratch\nCOPY . /\nCOPY --chown=5 d/a /d/b", context)
    assert context.sent.digest == before == Directory({"d": Directory({"a": File("1")})}).digest
    assert find(context.sent, "/d/b") is None
