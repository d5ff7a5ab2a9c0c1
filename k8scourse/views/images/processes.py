"""How a pod's `command` and `args` combine with an image's ENTRYPOINT and CMD."""

import json
from collections.abc import Sequence

from k8scourse.kube.images.behavior import process_of
from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.images.builder.image_builder import as_image
from k8scourse.kube.images.starting import exec_error
from k8scourse.kube.shell.paths import DEFAULT_PATH
from k8scourse.views.images.image_table import ImageTable


def processes(build: Build, command: Sequence[str], args: Sequence[str]) -> ImageTable:
    """Show which process starts when a container sets neither, either or both of `command` and `args`.

    Args:
        build: The result of `Cluster.build`.
        command: The container's `command`.
        args: The container's `args`.

    Returns:
        A table of the four cases, with each argument list and any runtime error.
    """
    image = as_image(build)
    search = build.config.env.get("PATH", DEFAULT_PATH)
    rows: list[tuple[str, ...]] = []
    for name, fields in (
        ("neither", {}),
        ("args", {"args": [*args]}),
        ("command", {"command": [*command]}),
        ("both", {"command": [*command], "args": [*args]}),
    ):
        argv = process_of(fields, image)
        error = exec_error(image, argv[0], search) if argv else "no command specified"
        rows.append((name, f"`{json.dumps(argv)}`", error or "starts"))
    return ImageTable("What the container starts", ("the pod sets", "process", "result"), tuple(rows))
