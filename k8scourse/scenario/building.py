"""Scenario actions and expectations for image builds (see docs/keywords.md)."""

import fnmatch
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8scourse.kube.shell.tree import Directory, File, Link, Node, find
from k8scourse.scenario.backend import Backend
from k8scourse.scenario.cluster_schema import FILE_CONTENT
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.schemas import (
    COUNT,
    FLAG,
    INTEGER,
    INTEGER_LIST,
    LABELS,
    TEXT,
    TEXT_LIST,
    TEXT_OR_TEXTS,
    TRUE,
    choice,
    each,
    either,
    fields,
    mapping_of,
    matching,
)
from k8scourse.scenario.values import contains_all
from k8scourse.scenario.wording import images

if TYPE_CHECKING:
    from k8scourse.kube.images.builder.builder import Build
    from k8scourse.kube.images.image import Image

Argument = Mapping[str, Any]
_TYPES = {File: "file", Directory: "dir", Link: "symlink"}
_STARTUP_NS = 2_000_000_000
"""The time in nanoseconds that a container is given to start or fail."""
_COMMAND = {**TEXT_LIST, "type": ["array", "null"]}
_LINT = fields("rule", line=COUNT)


@action(
    "build",
    '{dockerfile: "FROM alpine:3.22", tag: "app:1"}',
    fields("", "dockerfile target tag", build_args=LABELS),
    has_response=True,
    fills=False,
)
def build(context: ScenarioContext, argument: Argument) -> ActionResponse:
    """Builds an image. It also accepts `target` and `build_args`."""
    done = context.backend.image_builder.build(
        argument.get("dockerfile"),
        target=argument.get("target"),
        arguments=argument.get("build_args"),
        tag=argument.get("tag", ""),
    )
    if done.error is None:
        return ActionResponse(ok=True, stdout="", stderr="", exit_code=0)
    return ActionResponse(ok=False, stdout="", stderr=str(_build_result(done)), exit_code=1)


def _build_result(done: Build) -> FailureReason:
    if done.error is None:
        return failure_reason("build_succeeded")
    return failure_reason("build_error", line=done.error.line or None, error=str(done.error))


@action("write_files", '{server.js: "2"}', {**mapping_of(FILE_CONTENT), "minProperties": 1}, fills=False)
def write_files(context: ScenarioContext, argument: Argument) -> None:
    """Writes files to the build context."""
    image_builder = context.backend.image_builder
    image_builder.context = image_builder.context.with_files(argument)


def _last_build(context: ScenarioContext) -> Build:
    last = context.backend.image_builder.last
    if last is None:
        raise UndefinedNameError("no image has been built yet")
    return last


def runnable_image(context: ScenarioContext) -> Image:
    # Imported lazily because few scenarios need the image builder.
    from k8scourse.kube.images.builder.image_builder import as_image

    return as_image(_last_successful_build(context))


def _last_successful_build(context: ScenarioContext) -> Build:
    last = _last_build(context)
    if last.error is not None:
        raise UndefinedNameError(f"the last build produced no image: {_build_result(last)}")
    return last


@expectation("built", "true", TRUE, checks_response=True, is_symptom=True)
def built(context: ScenarioContext, argument: bool) -> UnmetExpectation | None:
    """The last build succeeded."""
    last = _last_build(context)
    return None if last.error is None else UnmetExpectation(_build_result(last))


@expectation(
    "build_error",
    "{line: 2, message_contains: unknown instruction}",
    fields(line=COUNT, message_contains=TEXT_OR_TEXTS),
    checks_response=True,
    is_symptom=True,
)
def build_error(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The last build failed with this error."""
    error = _last_build(context).error
    if error is None:
        return UnmetExpectation(failure_reason("build_succeeded"))
    line = error.line if error.names_line or argument.get("line") else None
    fits = argument.get("line", line or 0) == (line or 0)
    if fits and contains_all(str(error), argument.get("message_contains", [])):
        return None
    return UnmetExpectation(_build_result(_last_build(context)))


@expectation(
    "image",
    '{has_shell: false, user: "65532", argv: [/app], no_env: [TOKEN]}',
    fields(
        "",
        "base user workdir stopsignal",
        has_shell=FLAG,
        **each("entrypoint cmd", _COMMAND),
        **each("env labels", LABELS),
        **each("argv no_env exposed volumes shell healthcheck", TEXT_LIST),
    ),
    words=images.image,
    is_symptom=True,
)
def image(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The image of the last build has this configuration. It also accepts `base`, `workdir`, `env` and `exposed`."""
    done = _last_successful_build(context)
    config = done.config
    if any(name in config.env for name in argument.get("no_env", ())):
        return UnmetExpectation(Observed(dict(config.env), "env "))
    for part, has in (("env", config.env), ("labels", config.labels)):
        if any(has.get(name) != value for name, value in argument.get(part, {}).items()):
            return UnmetExpectation(Observed(dict(has), f"{part} "))
    found = {
        "base": done.base.reference,
        "argv": list(config.argv),
        "has_shell": done.base.has_unknown_files or find(done.root, "/bin/sh") is not None,
        "entrypoint": list(config.entrypoint or ()) or None,
        "cmd": list(config.cmd or ()) or None,
        "user": config.user,
        "workdir": config.workdir or "/",
        "exposed": sorted(config.exposed),
        "volumes": sorted(config.volumes),
        "stopsignal": config.stop_signal,
        "shell": list(config.shell),
        "healthcheck": list(config.healthcheck.test) if config.healthcheck else [],
    }
    wrong = {name: found[name] for name in argument if name in found and found[name] != argument[name]}
    return UnmetExpectation(Observed(wrong)) if wrong else None


@expectation(
    "image_file",
    '{file: /app, exists: true, owner: "0:0", mode: "0755"}',
    fields(
        "file",
        "content",
        exists=FLAG,
        type=choice(*_TYPES.values()),
        owner=matching("^[0-9]+:[0-9]+$"),
        mode=matching("^[0-7]{4}$"),
    ),
    words=images.image_file,
    is_symptom=True,
)
def image_file(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The image of the last build has this file."""
    node = find(_last_successful_build(context).root, argument["file"], follow=False)
    if node is None:
        missing = failure_reason("image_lacks_file", path=argument["file"])
        return UnmetExpectation(missing) if argument.get("exists", True) else None
    found = _file_attributes(node)
    if not argument.get("exists", True):
        return UnmetExpectation(Observed(found, "the file exists: "))
    wrong = any(found.get(name) != argument[name] for name in argument if name not in ("file", "exists"))
    return UnmetExpectation(Observed(found)) if wrong else None


def _file_attributes(node: Node) -> dict[str, Any]:
    found = {"type": _TYPES.get(type(node), ""), "owner": str(node.owner), "mode": f"{node.mode:04o}"}
    return found | {"content": node.content} if isinstance(node, File) else found


@expectation(
    "image_run",
    "{starts: true}",
    fields(
        "starts",
        "reason",
        **each("command args", TEXT_LIST),
        starts=FLAG,
        exit_code=INTEGER,
        **each("message_contains log_contains", TEXT_OR_TEXTS),
        exits=either(INTEGER, choice("nonzero")),
    ),
    words=images.image_run,
    is_symptom=True,
)
def image_run(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """A container of the last build starts."""
    trial = context.backend.trial({"probe": runnable_image(context)})
    status = run_container(trial, {name: argument[name] for name in ("command", "args") if name in argument})
    state, body = next(iter((status.get("state") or {}).items()), ("waiting", {}))
    starts = state == "running" or (state == "terminated" and body.get("reason") != "StartError")
    log = trial.kubectl("logs probe").stdout or ""
    shown = UnmetExpectation(Observed({**body, "log": log} if log else body, f"{state}: "))
    code = body.get("exitCode")
    expected = argument.get("exits", code)
    exits = code not in (None, 0) if expected == "nonzero" else code == expected
    fits = (
        starts == argument["starts"]
        and exits
        and argument.get("reason", body.get("reason")) == body.get("reason")
        and argument.get("exit_code", code) == code
        and contains_all(body.get("message", ""), argument.get("message_contains", []))
        and contains_all(log, argument.get("log_contains", []))
    )
    return None if fits else shown


def run_container(trial: Backend, container: Mapping[str, Any]) -> Mapping[str, Any]:
    """Run a container from the last image and return its status after the startup period."""
    spec = {"restartPolicy": "Never", "containers": [{"name": "probe", "image": "probe", **container}]}
    answer = trial.load_fixture({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "probe"}, "spec": spec})
    if not answer.ok:
        raise UndefinedNameError(f"the pod was {answer}")
    trial.run(_STARTUP_NS)
    pod = trial.request("GET", trial.url("Pod", namespace="default", name="probe")).body
    return next(iter(pod["status"].get("containerStatuses") or ()), {})


def _has_finding(context: ScenarioContext, argument: Argument) -> bool:
    return any(
        finding.rule == argument["rule"] and finding.line == argument.get("line", finding.line)
        for finding in _last_build(context).findings
    )


def _lint_mismatch(context: ScenarioContext) -> UnmetExpectation:
    findings = tuple((finding.line, finding.rule) for finding in _last_build(context).findings)
    if not findings:
        return UnmetExpectation(failure_reason("no_lint_findings"))
    return UnmetExpectation(failure_reason("lint_findings", findings=findings))


@expectation("lint", "{rule: JSONArgsRecommended, line: 3}", _LINT, is_symptom=True, is_about_settings=True)
def lint(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """`docker build --check` reports this rule for the last build."""
    return None if _has_finding(context, argument) else _lint_mismatch(context)


@expectation("no_lint", "{rule: JSONArgsRecommended}", _LINT, is_symptom=True, is_about_settings=True)
def no_lint(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """`docker build --check` does not report this rule for the last build."""
    return _lint_mismatch(context) if _has_finding(context, argument) else None


@expectation("not_pulled", "docker.io/library/unused:latest", TEXT, words=images.not_pulled, is_symptom=True)
def not_pulled(context: ScenarioContext, argument: str) -> UnmetExpectation | None:
    """The last build did not pull this image. The name may contain shell wildcards."""
    pulled = _last_build(context).plan.pulled
    matches = fnmatch.filter(pulled, argument)
    return UnmetExpectation(failure_reason("images_pulled", images=tuple(matches))) if matches else None


@expectation(
    "layer_bytes", "{at_most: 2000}", fields(at_least=COUNT, at_most=COUNT), words=images.layer_bytes, is_symptom=True
)
def layer_bytes(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The files in the layers that the Dockerfile adds have this total size."""
    size = _last_successful_build(context).size
    return (
        None
        if argument.get("at_least", size) <= size <= argument.get("at_most", size)
        else UnmetExpectation(failure_reason("layer_size", size=size))
    )


@expectation(
    "build_cache",
    "{reused: [2, 3], rebuilt: [4]}",
    fields("reused rebuilt", reused=INTEGER_LIST, rebuilt=INTEGER_LIST),
    is_symptom=True,
)
def build_cache(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The last build took these lines of the Dockerfile from the cache, and ran those again."""
    steps = _last_build(context).steps
    reused = sorted({done.layer.step.line for done in steps if done.cached})
    rebuilt = sorted({done.layer.step.line for done in steps if not done.cached})
    fits = {*argument["reused"]} <= {*reused} and {*argument["rebuilt"]} <= {*rebuilt}
    return None if fits else UnmetExpectation(Observed({"reused": reused, "rebuilt": rebuilt}))
