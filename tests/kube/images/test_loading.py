"""What a built program needs in order to start, and what is assumed about it."""

import pytest

from k8scourse import Cluster

STATIC, BASE = "gcr.io/distroless/static-debian13", "gcr.io/distroless/base-debian13"
FILES = {
    "main.go": 'package main\nimport "net/http"\n',
    "main.c": "",
    "Cargo.toml": '[package]\nname = "shop"\n',
    "package.json": '{"dependencies": {"express": "5"}}',
    "wrapper.sh": '#!/bin/sh\nexec "$@"\n',
    "main.py": "import flask\n",
    "plain.sh": "sleep 99\n",
    "bash.sh": "#!/bin/bash\nsleep 99\n",
    "crlf.sh": "#!/bin/sh\r\nsleep 99\r\n",
}


def run(dockerfile: str, error: str = "") -> Cluster:
    """Build and run an image, and assert that it runs or that it fails with *error*."""
    cluster = Cluster(nodes=1)
    assert cluster.build(dockerfile, FILES, tag="app:1").error is None
    cluster.kubectl("run app --image=app:1")
    cluster.run("5s")
    assert cluster.get("pod", "app")["status"]["containerStatuses"][0]["ready"] == (not error)
    assert error in cluster.kubectl("logs app").stdout
    return cluster


def two_stages(builder: str, command: str, base: str) -> str:
    return f'FROM {builder}\nCOPY . .\nRUN {command} -o /app\nFROM {base}\nCOPY --from=0 /app /app\nCMD ["/app"]'


@pytest.mark.parametrize(
    ("builder", "command", "base", "error"),
    [
        ("golang:1.26", "go build", "scratch", "no such file"),
        ("golang:1.26", "go build", "alpine\nRUN apk add tzdata", "no such file"),
        ("golang:1.26", "go build", "alpine\nRUN apk add gcompat", ""),
        ("golang:1.26", "go build", BASE, ""),
        ("golang:1.26", "go build", "debian:bullseye", "GLIBC_2.34"),
        ("golang:1.26", "go build -tags netgo", STATIC, ""),
        ("golang:1.26", "CGO_ENABLED=0 go build", STATIC, ""),
        ("golang:1.26-alpine", "go build", STATIC, ""),
        ("golang:1.26", "GOARCH=arm64 go build", BASE, "exec format error"),
        ("golang:1.26", "GOOS=darwin go build", BASE, "exec format error"),
        ("gcc:14", "g++ main.c", BASE, "libstdc++.so.6"),
        ("gcc:14", "gcc -static main.c", "scratch", ""),
        ("alpine", "apk add build-base && gcc main.c", BASE, "no such file"),
    ],
)
def test_a_binary_needs_its_platform_loader_and_libraries(builder: str, command: str, base: str, error: str) -> None:
    run(two_stages(builder, command, base), error)


@pytest.mark.parametrize(
    ("script", "error"), [("plain", "exec format"), ("bash", "no such file"), ("crlf", "no such file")]
)
def test_a_script_needs_its_interpreter(script: str, error: str) -> None:
    run(f'FROM alpine\nCOPY . /\nCMD ["/{script}.sh"]', error)


@pytest.mark.parametrize(("version", "error"), [("3.12", ""), ("3.13", "No module named 'flask'")])
def test_python_finds_only_the_packages_of_its_version(version: str, error: str) -> None:
    site = "/usr/local/lib/python3.12/site-packages"
    run(
        f"FROM python:3.12\nRUN pip install flask\nFROM python:{version}-slim\nCOPY --from=0 {site} {site}\n"
        'COPY main.py /\nCMD ["python", "main.py"]',
        error,
    )


def test_files_from_an_unknown_step_are_reported_as_assumed() -> None:
    cluster = run(
        "FROM node:24\nRUN npm run build\nFROM gcr.io/distroless/nodejs24-debian13\n"
        'COPY --from=0 /out /out\nCOPY main.c /out/\nCMD ["/out/main.js"]'
    )
    assert any("copied to /out" in note for note in cluster.explain("pod/app").notes)
    assert "not found" in cluster.kubectl("exec app -- sh").stderr


def test_an_image_inherits_the_server_and_files_of_its_base() -> None:
    cluster = run("FROM nginx\nCOPY main.py /usr/share/nginx/html/")
    assert cluster.kubectl("exec app -- curl -s localhost/main.py").stdout == FILES["main.py"]
    run("FROM nginx\nRUN rm /etc/nginx/conf.d/default.conf && chown -R nginx /var/cache/nginx")


@pytest.mark.parametrize("start", ["CMD /app", 'COPY wrapper.sh /\nENTRYPOINT ["/wrapper.sh"]\nCMD ["/app"]'])
def test_a_binary_that_a_shell_runs_also_needs_its_loader(start: str) -> None:
    cluster = run(f"{two_stages('golang:1.26', 'go build', 'alpine')}\n{start}", "/app: not found")
    assert "dynamically linked against glibc" in cluster.explain("pod/app").headline


@pytest.mark.parametrize(
    ("rest", "error"),
    [
        ("CMD ./wrapper.sh sleep 99", "Permission denied"),
        ("CMD chmod +x wrapper.sh && ./wrapper.sh sleep 99", ""),
        ("CMD sh wrapper.sh sleep 99", ""),
        ('RUN apk add curl && chmod +x crlf.sh\nCMD ["/crlf.sh"]', "no such file"),
        ('RUN dos2unix crlf.sh && chmod +x crlf.sh\nCMD ["/crlf.sh"]', ""),
    ],
)
def test_a_script_needs_its_mode_and_unix_line_endings(rest: str, error: str) -> None:
    run(f"FROM alpine\nCOPY --chmod=644 . /\n{rest}", error)


@pytest.mark.parametrize(("builder", "error"), [("rust:1.90", "GLIBC_2.34"), ("rust:1.65", "")])
def test_the_glibc_of_a_rust_program_is_that_of_its_builder(builder: str, error: str) -> None:
    build = f"FROM {builder}\nCOPY . .\nRUN cargo install --path . --features tls"
    run(f'{build}\nFROM debian:bullseye\nCOPY --from=0 /usr/local/cargo/bin/shop /\nCMD ["/shop"]', error)


@pytest.mark.parametrize(
    ("dockerfile", "assumption"),
    [
        ('FROM node:24\nCMD ["npm", "start"]', "npm start"),
        ('FROM golang\nRUN make\nFROM scratch\nCOPY --from=0 /go/date .\nCMD ["/date"]', "/date in container"),
        ('FROM golang:alpine\nRUN go build -o /bin/id\nCMD ["id"]', "id in container"),
        ('FROM example.com/python\nCOPY --chmod=644 main.py /\nCMD ["/main.py"]', "example.com/python"),
        ('FROM example.com/base\nCMD ["sleep", "99"]', "example.com/base"),
        ('FROM python:3.12\nCMD ["python3.12", "-m", "http.server"]', "python3.12"),
        ('FROM alpine\nADD --chmod=755 https://example.com/tool?v=1 /opt/\nCMD ["/opt/tool"]', "only partly simulated"),
        (two_stages("golang:1.26", "go build", BASE), "dynamically linked"),
        (two_stages("golang:1.26-alpine", "go build", "scratch"), "no CA certificates"),
    ],
)
def test_a_sound_image_runs_and_its_assumption_is_reported(dockerfile: str, assumption: str) -> None:
    assert any(assumption in note for note in run(dockerfile).explain("pod/app").unchecked)


def test_assumptions_are_reported_for_a_container_that_has_succeeded() -> None:
    cluster = Cluster(nodes=1)
    cluster.build('FROM example.com/base\nCMD ["true"]', tag="app:1")
    cluster.kubectl("run app --image=app:1 --restart=Never")
    cluster.run("5s")
    assert cluster.get("pod", "app")["status"]["phase"] == "Succeeded"
    assert cluster.explain("pod/app").unchecked


@pytest.mark.parametrize(("base", "starts"), [("example.com/base", True), ("alpine\nRUN apk add curl", False)])
def test_the_user_of_an_unknown_base_image_is_assumed_not_to_be_root(base: str, starts: bool) -> None:
    cluster = Cluster(nodes=1)
    cluster.build(f'FROM {base}\nCMD ["sleep", "99"]', tag="app:1")
    spec = {"securityContext": {"runAsNonRoot": True}, "containers": [{"name": "app", "image": "app:1"}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec})
    assert cluster.get("pod", "app")["status"]["containerStatuses"][0]["ready"] == starts
    assert any("USER" in note for note in cluster.explain("pod/app").unchecked) == starts


@pytest.mark.parametrize(
    ("install", "error"),
    [
        ("RUN pip install flask", True),
        ("RUN pip install flask gunicorn", False),
        ("RUN pip install 'flask[server]'", False),
        ("RUN echo '-r more.txt' > all.txt && pip install -r all.txt", False),
        ("USER www-data\nRUN pip install --user gunicorn\nENV PATH=/var/www/.local/bin", False),
    ],
)
def test_a_python_server_must_be_installed(install: str, error: bool) -> None:
    cluster = Cluster(nodes=1)
    cluster.build(f'FROM python:3.13-slim\n{install}\nCMD ["gunicorn"]', tag="app:1")
    cluster.kubectl("run app --image=app:1")
    assert ("executable file not found" in cluster.explain("pod/app").headline) == error


def test_distroless_python_has_the_version_of_its_debian_release() -> None:
    run(
        "FROM python:3.11\nRUN pip install flask\nFROM gcr.io/distroless/python3-debian12\nCOPY main.py /\n"
        'COPY --from=0 /usr/local/lib/python3.11/site-packages /usr/local/lib/python3.11/dist-packages\nCMD ["main.py"]'
    )


@pytest.mark.parametrize(
    "setup",
    [
        'alpine\nRUN adduser --disabled-password --gecos "" --home /nonexistent --uid 10001 app\nUSER app',
        "alpine\nRUN adduser -DH -G www-data app\nUSER app:www-data",
        "debian\nRUN useradd -ms /bin/bash app\nUSER app\nRUN touch ~/a /tmp/b /var/tmp/c && echo > /dev/null",
        "debian\nRUN addgroup --system web && adduser --system --ingroup web app\nUSER app:web",
        "node:24\nRUN userdel node\nRUN useradd -u 1000 app\nUSER app",
        "node:24\nUSER node\nWORKDIR /app\nCOPY . .\nRUN npm install",
        "busybox\nUSER www-data",
        "ubuntu:24.04\nUSER ubuntu",
        "rust\nRUN apt-get install -y ca-certificates",
        "alpine\nRUN tar xf source.tar && mv source-1.0 /source\nWORKDIR /source",
    ],
)
def test_sound_build_steps_are_accepted(setup: str) -> None:
    run(f'FROM {setup}\nCMD ["/bin/sleep", "99"]')


@pytest.mark.parametrize(
    ("dockerfile", "error"),
    [
        ("alpine\nRUN useradd app", "useradd: not found"),
        ("alpine\nRUN echo a >> /etc/group && echo b:x:c: >> /etc/group && adduser -G b app", "does not exist"),
        ("amd64/debian\nRUN adduser -D app", "Option d is ambiguous"),
        ("node:24\nRUN useradd -u 1000 app", "UID 1000 is not unique"),
        ("node:24\nUSER node\nRUN mkdir /data", "Permission denied"),
        ("node:24\nWORKDIR /app\nCOPY . .\nUSER node\nRUN npm install", "EACCES"),
        ("alpine\nCOPY --chmod=644 wrapper.sh /\nRUN ./wrapper.sh", "Permission denied"),
        ("alpine\nCOPY crlf.sh /\nRUN ./crlf.sh", "not found"),
        ("python:3.14 AS a\nFROM alpine\nCOPY --from=a /usr/local/lib/python3.1/site-packages /x", "not found"),
    ],
)
def test_broken_build_steps_fail(dockerfile: str, error: str) -> None:
    build = Cluster(nodes=1).build(f"FROM {dockerfile}", FILES)
    assert build.error is not None
    assert error in f"{build.error} {build.error.log}"


def test_a_retired_distroless_image_has_its_version_in_the_tag() -> None:
    run("FROM gcr.io/distroless/java:11\nCMD app.jar", "Unable to access jarfile /bin/sh")


PYTHON = "gcr.io/distroless/python3-debian13"


def explain_startup(dockerfile: str, **security_context: object) -> str:
    cluster = Cluster(nodes=1)
    assert cluster.build(dockerfile, FILES, tag="app:1").error is None
    container = {"name": "app", "image": "app:1", "securityContext": security_context}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": {"containers": [container]}})
    return str(cluster.explain("pod/app"))


def with_environment(create: str, start: str = 'ENTRYPOINT ["/env/bin/python3", "/main.py"]') -> str:
    builder = f"FROM python:3.13-slim\nRUN {create} /env && /env/bin/pip install flask"
    return f"{builder}\nFROM {PYTHON}\nCOPY --from=0 /env /env\nCOPY main.py /\n{start}"


@pytest.mark.parametrize(
    "create", ["ln -s /usr/local/bin/python /usr/bin/python && /usr/bin/python -m venv", "uv venv"]
)
@pytest.mark.parametrize(
    "start",
    ['ENTRYPOINT ["/env/bin/python3", "/main.py"]', 'ENV PATH=/env/bin:$PATH\nENTRYPOINT ["python3", "main.py"]'],
)
def test_a_virtual_environment_has_its_own_packages(create: str, start: str) -> None:
    run(with_environment(create, start))


def test_a_virtual_environment_needs_the_interpreter_that_created_it() -> None:
    text = explain_startup(with_environment("python -m venv"))
    assert "no such file or directory" in text
    assert "link to /usr/local/bin/python," in text


def test_explain_names_packages_that_python_does_not_search() -> None:
    packages = "/usr/local/lib/python3.13/site-packages"
    copies = f"COPY --from=0 {packages} {packages}\nCOPY main.py /"
    assert "PYTHONPATH" in explain_startup(
        f'FROM python:3.13\nRUN pip install flask\nFROM {PYTHON}\n{copies}\nCMD ["main.py"]'
    )


def test_explain_names_the_directory_that_the_user_cannot_enter() -> None:
    dockerfile = two_stages("golang:1.26", "go build", f"{BASE}:nonroot").replace('/app\nCMD ["/', '.\nCMD ["./')
    assert "directory /home/nonroot" in explain_startup(dockerfile, runAsUser=1000)
    assert "directory /home/nonroot" not in explain_startup(dockerfile, runAsUser=65532)


def test_a_program_from_another_image_is_an_assumption() -> None:
    cluster = run(f'FROM {STATIC}\nCOPY --from=busybox /bin/sleep /bin/\nCMD ["sleep", "99"]')
    assert any("/bin/sleep" in text for text in cluster.explain("pod/app").unchecked)


def test_which_finds_installed_programs_in_a_build() -> None:
    build = Cluster(nodes=1).build("FROM python:3.13\nRUN pip install uvicorn\nRUN cp $(which uvicorn) /copy", {})
    assert "copy" in build.root.entries
