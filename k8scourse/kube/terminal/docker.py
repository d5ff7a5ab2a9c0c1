"""The commands of `docker` that are about images, for the cluster's image builder."""

from collections.abc import Sequence

from k8scourse.host.workspace import Workspace
from k8scourse.kube.images.behavior import REGISTRY, is_in_registry
from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.images.builder.folders import read_folder
from k8scourse.kube.images.builder.image_builder import ImageBuilder
from k8scourse.kube.images.builder.report import format_error, size_text
from k8scourse.kube.images.reference import ImageReferenceError, parse_image
from k8scourse.kube.shell.filesystem import printable
from k8scourse.kube.shell.machine import Machine, ProgramResult
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.words import UnsupportedScriptError

COMMANDS = ("build", "history", "images", "push", "tag")
_BUILD_STEPS = 1000


def docker(argv: Sequence[str], machine: Machine, builder: ImageBuilder, workspace: Workspace) -> ProgramResult:
    """Run a docker command. Raises UnsupportedScriptError."""
    command, *rest = argv[2 if argv[1:2] in (["image"], ["buildx"]) else 1 :] or [""]
    words = [f"docker {command}", *rest]
    if command == "build":
        return _build(
            Options(words, "t,tag= f,file= q,quiet target= build-arg= progress= load"), machine, builder, workspace
        )
    if command in ("images", "ls"):
        return _images(Options(words, "q,quiet"), builder)
    if command == "history":
        return _history(Options(words, "no-trunc"), builder)
    if command == "tag":
        return _tag(Options(words, ""), builder)
    if command == "push":
        return _push(Options(words, "q,quiet"), builder)
    raise UnsupportedScriptError(words[0])


def _build(options: Options, machine: Machine, builder: ImageBuilder, workspace: Workspace) -> ProgramResult:
    if len(options.operands) != 1:
        return ProgramResult(1, errors="ERROR: docker: 'docker buildx build' requires 1 argument\n")
    if machine.process is not None:
        machine.process.submits = True
    [folder], tags = options.operands, options.all("t")
    machine.budget.spend(_BUILD_STEPS * max(len(tags), 1))
    if workspace.kind(folder) != "directory":
        return ProgramResult(1, errors=f'ERROR: unable to prepare context: path "{folder}" not found\n')
    for tag in tags:
        try:
            parse_image(tag)
        except ImageReferenceError as error:
            return ProgramResult(1, errors=f'ERROR: invalid tag "{tag}": {error}\n')
    try:
        dockerfile = printable(machine.read_file(options.get("f") or _default_dockerfile(folder, workspace)))
    except OSError as error:
        reason = f"open {options.get('f', 'Dockerfile')}: {str(error.strerror).lower()}"
        return ProgramResult(1, errors=f"ERROR: failed to solve: failed to read dockerfile: {reason}\n")
    pairs = (word.partition("=") for word in options.all("build-arg"))
    arguments = {name: value if equals else machine.variables.get(name, "") for name, equals, value in pairs}
    builder.use_folder(read_folder(workspace, folder))
    build, *_ = (
        builder.build(dockerfile, target=options.get("target"), arguments=arguments, tag=tag) for tag in tags or [""]
    )
    progress = "" if "q" in options or options.get("progress") == "quiet" else _progress(build)
    if build.error is not None:
        return ProgramResult(1, errors=f"{progress}{format_error(build.error, dockerfile)}\n")
    return ProgramResult(output=f"sha256:{build.image_id}\n" if "q" in options else "", errors=progress)


def _default_dockerfile(folder: str, workspace: Workspace) -> str:
    """Return the file that BuildKit reads without -f, which falls back to a lowercase name."""
    usual, lowercase = f"{folder}/Dockerfile", f"{folder}/dockerfile"
    return lowercase if workspace.kind(usual) != "file" and workspace.kind(lowercase) == "file" else usual


def _progress(build: Build) -> str:
    blocks = [[f"[internal] load metadata for {image}", "DONE 0.0s"] for image in build.plan.pulled]
    for layer, cached in build.steps:
        notes = (f"(simulator: {note})" for note in layer.outcome.notes)
        blocks.append(
            [
                f"[{layer.step.stage}] {' '.join(layer.step.text.split())}",
                *(["CACHED"] if cached else [*notes, "DONE 0.0s"]),
            ]
        )
    if build.error is None:
        naming = [f"naming to {parse_image(build.tag)} done"] if build.tag else []
        blocks.append(["exporting to image", f"writing image sha256:{build.image_id} done", *naming, "DONE 0.0s"])
    text = "\n".join("".join(f"#{number} {line}\n" for line in block) for number, block in enumerate(blocks, start=1))
    return text + "".join(f"WARN: {found.rule}: {found.message} (line {found.line})\n" for found in build.findings)


def _tag(options: Options, builder: ImageBuilder) -> ProgramResult:
    if len(options.operands) != 2:
        return ProgramResult(1, errors="docker: 'docker tag' requires 2 arguments\n")
    source, target = options.operands
    build = builder.find_build(source)
    if build is None:
        return ProgramResult(1, errors=f"Error response from daemon: No such image: {source}\n")
    try:
        builder.tag(build, target)
    except ImageReferenceError as error:
        return ProgramResult(1, errors=f'Error parsing reference: "{target}" is not a valid repository/tag: {error}\n')
    return ProgramResult()


def _push(options: Options, builder: ImageBuilder) -> ProgramResult:
    if len(options.operands) != 1:
        return ProgramResult(1, errors="docker: 'docker push' requires 1 argument\n")
    [name] = options.operands
    build = builder.find_build(name)
    if build is None:
        return ProgramResult(1, errors=f"An image does not exist locally with the tag: {name}\n")
    if not is_in_registry(name):
        raise UnsupportedScriptError(f"docker push to another registry than {REGISTRY}")
    builder.push(name)
    reference = parse_image(name)
    if "q" in options:
        return ProgramResult(output=f"{reference}\n")
    repository, _, tag = str(reference).rpartition(":")
    lines = [f"The push refers to repository [{repository}]"]
    lines += [f"{layer.key.hex()[:12]}: Pushed" for layer in reversed(build.layers) if layer.size]
    lines.append(f"{tag}: digest: {build.digest}")
    return ProgramResult(output="\n".join(lines) + "\n")


def _images(options: Options, builder: ImageBuilder) -> ProgramResult:
    rows = [["REPOSITORY", "TAG", "IMAGE ID", "SIZE"]]
    for name in reversed(builder.names):
        repository, tag = name.rsplit(":", 1) if ":" in name.rpartition("/")[2] else (name, "latest")
        if (build := builder.find_build(name)) and set(options.operands) <= {repository, f"{repository}:{tag}"}:
            rows.append([repository, tag, build.image_id[:12], size_text(build.size + build.base.size)])
    return ProgramResult(output=_table([row[2:3] for row in rows[1:]] if "q" in options else rows))


def _history(options: Options, builder: ImageBuilder) -> ProgramResult:
    name = " ".join(options.operands)
    build = builder.find_build(name)
    if build is None:
        return ProgramResult(1, errors=f"Error response from daemon: No such image: {name}\n")
    layers = [(" ".join(layer.step.text.split()), layer.size) for layer in reversed(build.layers)]
    rows = [["IMAGE", "CREATED BY", "SIZE"]]
    for text, size in [*layers, (f"FROM {build.base.reference}", build.base.size)]:
        shown = text if len(text) <= 45 or "no-trunc" in options else f"{text[:44]}…"
        rows.append(["<missing>" if rows[1:] else build.image_id[:12], shown, size_text(size)])
    return ProgramResult(output=_table(rows))


def _table(rows: list[list[str]]) -> str:
    widths = [max(map(len, column)) + 3 for column in zip(*rows, strict=True)]
    return "".join("".join(map(str.ljust, row, widths, strict=False)).rstrip() + "\n" for row in rows)
