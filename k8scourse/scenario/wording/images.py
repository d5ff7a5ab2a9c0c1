"""Describes expectations about images and containers."""

from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario.wording.fields import Argument, plain
from k8scourse.scenario.wording.objects import BOUNDS

_SHELL = {True: "the image has a shell", False: "the image has no shell"}


def container(argument: Argument) -> str | None:
    """Describe the expected state of a container."""
    if not argument.keys() <= {"pod", "namespace", "container", "state", "restarts", "argv"} or "state" not in argument:
        return None
    place = f" in the namespace {argument['namespace']}" if "namespace" in argument else ""
    name = f"the container `{argument['container']}`" if "container" in argument else "the container"
    restarts = argument.get("restarts")
    message = "" if restarts is None else " and was never restarted" if restarts == 0 else f" after {restarts} restarts"
    started = f", started as `{' '.join(argument['argv'])}`" if "argv" in argument else ""
    return f"{name} of the Pod `{argument.get('pod', '')}`{place} is {argument['state']}{message}{started}"


def describe_container(status: Argument) -> str:
    """Describe a container's actual state, its last exit and its restarts."""
    parts = [f"it is {state}{_state_details(body)}" for state, body in status.get("state", {}).items()]
    if last := status.get("lastState", {}).get("terminated"):
        parts.append(f"it previously terminated{_state_details(last)}")
    if restarts := status.get("restartCount"):
        parts.append(f"it was restarted {pluralize(restarts, 'time')}")
    return "; ".join(parts)


def _state_details(state: Argument) -> str:
    code = f" with exit code {state['exitCode']}" if "exitCode" in state else ""
    return f"{code} ({state['reason']})" if state.get("reason") else code


def image(argument: Argument) -> str | None:
    """Describe an expected property of the image."""
    if argument.keys() == {"has_shell"}:
        return _SHELL[bool(argument["has_shell"])]
    if argument.keys() == {"argv"}:
        return f"a container of the image starts {' '.join(argument['argv'])}"
    settings = {key: value for key, value in argument.items() if key != "has_shell"}
    return f"the image has {' and '.join(f'{key} {plain(value)}' for key, value in settings.items())}"


def image_file(argument: Argument) -> str | None:
    """Describe the expected existence and attributes of a file in the image."""
    name = argument.get("file")
    if argument.get("exists") is False:
        return f"there is no {name} in the image"
    expected = [f"{key} {plain(value)}" for key, value in argument.items() if key not in ("file", "exists")]
    return f"{name} is in the image{', with ' if expected else ''}{' and '.join(expected)}" if name else None


def layer_bytes(argument: Argument) -> str | None:
    """Describe the expected size of the layers that the Dockerfile adds."""
    bounds = [f"{words} {argument[key]:,} bytes" for key, words in BOUNDS.items() if key in argument]
    return f"the layers of the Dockerfile have {' and '.join(bounds)}" if bounds else None


def image_run(argument: Argument) -> str | None:
    """Describe whether a container from the image should start."""
    if argument.keys() != {"starts"}:
        return None
    return f"a container of the image {'starts' if argument['starts'] else 'does not start'}"


def not_pulled(reference: str) -> str | None:
    """Describe an image that a build must not pull."""
    return None if "*" in reference else f"the build does not pull {reference}"
