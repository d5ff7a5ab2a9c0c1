"""Short help for each Dockerfile instruction.

Source: docs.docker.com/reference/dockerfile
"""

from k8scourse.messages.editor import CompletionOption
from k8scourse.views.drawing.markup import element, prose

_DESCRIPTIONS = {
    "ADD": "Copies files like `COPY`, and also extracts local archives and downloads URLs.",
    "ARG": "Declares a build variable, set with `--build-arg`. Avoid secrets: values appear in the image history.",
    "CMD": "Sets default arguments for `ENTRYPOINT`, or the command if there is none. A pod's `args` overrides it.",
    "COPY": "Copies files from the build context or, with `--from`, from another stage or image.",
    "ENTRYPOINT": "Sets the program that a container runs. A pod's `command` overrides both it and `CMD`.",
    "ENV": "Sets an environment variable for the build and for every container.",
    "EXPOSE": "Documents a port. It does not open or publish the port.",
    "FROM": "Starts a build stage from a base image. The last stage is the default build target.",
    "HEALTHCHECK": "Defines a health check for Docker. Kubernetes ignores it and uses probes.",
    "LABEL": "Adds key-value metadata to the image.",
    "MAINTAINER": "Sets the image's author. Deprecated in favor of `LABEL`.",
    "ONBUILD": "Adds an instruction that runs when another build uses this image as its base.",
    "RUN": "Runs a command at build time and stores the result in a new layer.",
    "SHELL": "Sets the shell for commands in shell form.",
    "STOPSIGNAL": "Sets the signal that is sent to stop a container.",
    "USER": "Sets the user for later instructions and the container. `runAsNonRoot` requires a numeric ID.",
    "VOLUME": "Declares a directory that Docker stores outside the container's layers.",
    "WORKDIR": "Sets the working directory for later instructions and the container, creating it if needed.",
}


def instruction_completions(text: str, line: int, column: int) -> list[CompletionOption]:
    """Return instruction completions in the format of `fields.completions`, for the first word of a line only."""
    before = _row(text, line)[: column - 1]
    if (before.strip() and not before.strip().isalpha()) or before != before.rstrip():
        return []
    return [
        {"label": name, "apply": f"{name} ", "detail": "", "info": meaning.replace("`", ""), "boost": 0, "more": False}
        for name, meaning in _DESCRIPTIONS.items()
    ]


def instruction_help(text: str, line: int) -> str:
    """Return HTML help for the instruction that starts on *line*, or ""."""
    name = _row(text, line).strip().partition(" ")[0].upper()
    return element("p", element("code", name), " ", prose(_DESCRIPTIONS[name])) if name in _DESCRIPTIONS else ""


def _row(text: str, line: int) -> str:
    return "".join(text.split("\n")[line - 1 : line])
