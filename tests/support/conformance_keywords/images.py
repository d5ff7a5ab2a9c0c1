"""Keywords about image references, the build context and `kubectl exec`."""

import shlex
from collections.abc import Sequence
from dataclasses import replace

from k8scourse.kube.images.reference import ImageReferenceError, default_pull_policy, parse_image
from k8scourse.scenario.building import Argument, run_container, runnable_image
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import failure_reason
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.schemas import (
    FLAG,
    TEXT_LIST,
    TEXT_OR_TEXTS,
    TEXTS,
    choice,
    either,
    fields,
)
from k8scourse.scenario.values import contains_all

_NOT_STARTED = "unable to start container process"


@action("touch_files", "", TEXTS, fills=False)
def touch_files(context: ScenarioContext, argument: Sequence[str]) -> None:
    """Simulate touching files. Builds ignore modification times, so this only checks that the files exist."""
    for path in argument:
        if not context.backend.image_builder.context.exists(path):
            raise UndefinedNameError(f"the build context has no file {path}")


@expectation("image_exec", "", fields("command starts", command=TEXT_LIST, starts=FLAG, message_contains=TEXT_OR_TEXTS))
def image_exec(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check the result of `kubectl exec` in a container that is kept running regardless of the image's command."""
    # Replace the image's command with a process that keeps running.
    held = replace(runnable_image(context), entrypoint=None, cmd=None, ending=None, fixed=True)
    trial = context.backend.trial({"probe": held})
    run_container(trial, {})
    answer = trial.kubectl(shlex.join(["exec", "probe", "--", *argument["command"]]))
    starts = _NOT_STARTED not in answer.combined_output
    fits = starts == argument["starts"] and contains_all(answer.combined_output, argument.get("message_contains", []))
    return None if fits else UnmetExpectation(answer)


@expectation(
    "image_reference",
    "",
    either(
        fields("image repository tag digest", pull_policy=choice("Always", "IfNotPresent")),
        fields("image invalid", invalid=TEXT_OR_TEXTS),
    ),
    reasons={"input_invalid": "it is invalid: {error}"},
)
def image_reference(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check how an image reference is parsed."""
    text = argument["image"]
    try:
        parsed = parse_image(text)
    except ImageReferenceError as error:
        return (
            None
            if "invalid" in argument and contains_all(str(error), argument["invalid"])
            else UnmetExpectation(failure_reason("input_invalid", error=str(error)))
        )
    found = {
        "repository": parsed.repository,
        "tag": parsed.tag,
        "digest": parsed.digest,
        "pull_policy": default_pull_policy(text),
    }
    fits = "invalid" not in argument and all(argument.get(name, value) == value for name, value in found.items())
    return None if fits else UnmetExpectation(Observed(found))
