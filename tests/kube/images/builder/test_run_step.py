"""RUN commands that are simulated, looked up in a table, or unknown."""

import pytest

from k8scourse.kube.images.builder.builder import Builder
from k8scourse.kube.images.builder.run_step import RunOutcome
from k8scourse.kube.shell.tree import find
from tests.support.kube.building import build, contents, failure, rebuilt, rights

SLIM = "FROM debian:bookworm-slim\n"


@pytest.mark.parametrize(
    "base", ["gcr.io/distroless/static-debian13", "gcr.io/distroless/base-debian13:debug", "scratch"]
)
def test_run_fails_in_an_image_without_a_shell(base: str):
    found = build(f"FROM {base}\nRUN mkdir /data")
    assert failure(found) == (2, 'process "/bin/sh -c mkdir /data" did not complete successfully: exit code: 1')
    assert found.error is not None
    assert 'exec: "/bin/sh": stat /bin/sh: no such file or directory' in found.error.log


def test_the_debug_image_runs_commands_with_its_own_shell():
    found = build('FROM gcr.io/distroless/base-debian13:debug\nSHELL ["/busybox/sh", "-c"]\nRUN mkdir /data')
    assert contents(found, "/data") == {}


@pytest.mark.parametrize(
    ("image", "command", "code"),
    [
        ("debian:bookworm-slim", "curl example.com", 127),
        ("alpine:3.24", "apt-get update", 127),
        ("alpine:3.24", "bash -c ls", 127),
        ("node:24-slim", "npm ci", 1),
        ("debian:bookworm-slim", "apt-get install -y curl", 100),
        ("python:3.14-slim", "pip install -r requirements.txt", 1),
        ("debian:bookworm-slim", "exit 3", 3),
        ("debian:bookworm-slim", "rm /nofile", 1),
    ],
)
def test_a_command_that_cannot_succeed_fails_with_its_exit_code(image: str, command: str, code: int):
    assert failure(build(f"FROM {image}\nRUN {command}"))[1].endswith(f"exit code: {code}")


def test_package_lists_stay_in_their_layer():
    size = build(f"{SLIM}RUN apt-get update && apt-get install -y curl").size
    clean = build(f"{SLIM}RUN apt-get update && apt-get install -y curl && rm -rf /var/lib/apt/lists/*").size
    late = build(f"{SLIM}RUN apt-get update && apt-get install -y curl\nRUN rm -rf /var/lib/apt/lists/*").size
    assert size == late > clean + 20_000_000


def test_new_users_get_the_uids_that_the_real_tools_assign():
    accounts = "groupadd -r web && useradd -r -g web web && useradd -u 10001 ann"
    found = build(f"{SLIM}RUN {accounts}\nRUN touch /x && chown ann /x")
    passwd, group = contents(found, "/etc")["passwd"], contents(found, "/etc")["group"]
    assert passwd is not None and group is not None
    assert "web:x:999:999:" in passwd and "ann:x:10001:10001:" in passwd and "web:x:999:" in group
    assert rights(found, "/x") == "0644 10001:0"


def test_busybox_adduser_assigns_different_ids():
    passwd = contents(build("FROM alpine:3.24\nRUN addgroup -S app && adduser -S app -G app"), "/etc")["passwd"]
    assert passwd is not None
    assert "app:x:100:101:" in passwd or "app:x:100:100:" in passwd


def test_configured_run_effects_apply():
    effects = [{"contains": "npm ci", "adds": {"/m/x": "1"}, "removes": ["/bin/y"]}]
    images = {"t:1": {"files": {"/bin/sh": "", "/bin/y": ""}}}
    found = build("FROM t:1\nRUN npm ci --omit=dev", builder=Builder(effects=effects), images=images)
    assert contents(found) == {"bin/sh": "", "m/x": "1"}
    assert found.layers[0].outcome.kind == "declared"


def test_copying_from_an_unsimulated_step_leaves_the_destination_unknown():
    text = "FROM toolbox:1 AS b\nRUN ./build.sh\nFROM scratch\nCOPY --from=b /out/app /"
    found = build(text, builder=Builder())
    # /out/app may be a file or a directory, so no name is known in the destination.
    assert contents(found) == {}
    assert found.unknown_paths == ("/",)
    assert contents(build(text.replace("/out/app", "/out/app.jar"), builder=Builder())) == {"app.jar": None}
    assert found.steps[0].layer.outcome == RunOutcome("opaque", ("./build.sh",))
    assert '"/out/app": not found' in failure(build(text))[1]


def test_a_compiler_leaves_a_program_of_a_known_size():
    text = "FROM golang:1.26 AS b\nRUN CGO_ENABLED=0 go build {} -o /app .\nFROM scratch\nCOPY --from=b /app /"
    assert build(text.format("-ldflags='-s -w'")).size < build(text.format("")).size < 10_000_000


NPM = """
    FROM node:24-slim
    WORKDIR /app
    RUN --mount=type=bind,source=package.json,target=package.json \\
        --mount=type=bind,source=package-lock.json,target=package-lock.json \\
        --mount=type=cache,target=/root/.npm \\
        npm ci --omit=dev
    COPY server.js .
    """


def test_mounted_files_are_readable_but_not_stored_in_the_layer():
    files = {"package.json": '{"dependencies": {"express": "5"}}', "package-lock.json": "{}", "server.js": "1"}
    found = build(NPM, files)
    assert found.error is None, found.error
    assert [path for path in contents(found, "/app") if "/" not in path] == ["server.js"]
    assert "node_modules/express/package.json" in contents(found, "/app")
    assert find(found.root, "/root/.npm") is None
    assert find(found.layers[1].files, "/app/package.json") is None
    del files["package-lock.json"]
    assert '"/package-lock.json": not found' in str(build(NPM, files).error)


def test_mounted_files_are_part_of_the_cache_key():
    builder = Builder(effects=())
    dockerfile = "FROM toolbox:1\nRUN --mount=type=bind,source=a,target=/a make\n"
    build(dockerfile, {"a": "1", "b": "1"}, builder=builder)
    assert rebuilt(build(dockerfile, {"a": "1", "b": "2"}, builder=builder)) == []
    assert rebuilt(build(dockerfile, {"a": "2", "b": "2"}, builder=builder)) == [2]


def test_mounting_at_the_root_fails():
    assert failure(build("FROM toolbox:1\nRUN --mount=type=tmpfs,target=/ x")) == (2, 'invalid mount target "/"')
