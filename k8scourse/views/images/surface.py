"""Comparison of the attack surface of images.

Vulnerability counts are omitted because they change daily; use a scanner for those.
"""

from posixpath import basename

from k8scourse.kube.images.builder.bases import BaseImage
from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.image_builder import as_base
from k8scourse.kube.images.builder.registry import ConfiguredRegistry
from k8scourse.kube.images.builder.report import size_text
from k8scourse.kube.images.reference import parse_image
from k8scourse.kube.shell.tree import Directory, File, find, walk
from k8scourse.views.images.image_table import ImageTable

_SHELLS = ("sh", "bash", "ash", "dash")
_INTERPRETERS = ("node", "python3", "python3.11", "python3.13", "perl", "java", "awk")
PACKAGE_MANAGERS = ("apt-get", "apk", "npm", "pip")
_SETUID = 0o4000


def surface(*images: str | Build) -> ImageTable:
    """Compare the attack surface of images.

    Args:
        *images: Image references or results of `Cluster.build`.

    Returns:
        A table of each image's user, programs, shells, interpreters, package managers, setuid files and download size.

    Raises:
        BuildError: If an image cannot be pulled or its contents are unknown.
    """
    rows = [_row(_base(image)) for image in images]
    headers = ("image", "user", "programs", "shells", "interpreters", "package managers", "setuid", "download size")
    is_built = any(isinstance(image, Build) for image in images)
    note = "The layers that your Dockerfile adds are counted without compression." if is_built else ""
    return ImageTable("Image contents", headers, tuple(rows), note)


def attack_tools(image: BaseImage) -> list[str]:
    """Return the shells and package managers that *image* is known to have."""
    tools = []
    for name in (*_SHELLS, *PACKAGE_MANAGERS):
        if any(find(image.root, f"{folder}/{name}") for folder in ("/bin", "/sbin", "/usr/bin", "/usr/local/bin")):
            tools.append(name)
    return tools


def _base(image: str | Build) -> BaseImage:
    if isinstance(image, Build):
        return as_base(image, image.tag or "the image that was built")
    found = ConfiguredRegistry({}).find(str(parse_image(image)))
    if not found.is_cataloged:
        raise BuildError(f"the contents of {image} are unknown")
    return found


def _row(image: BaseImage) -> tuple[str, ...]:
    runs = [
        (basename(path), node)
        for path, node in walk(image.root)
        if not isinstance(node, Directory) and isinstance(file := find(image.root, path), File) and file.mode & 0o111
        if "/lib" not in path
    ]
    names = sorted({name for name, _ in runs})
    setuid = sorted({name for name, node in runs if isinstance(node, File) and node.mode & _SETUID})
    user = image.config.user.partition(":")[0] or "0"
    return (
        image.reference.removeprefix("docker.io/library/"),
        "root" if user in ("0", "root") else user,
        str(len(names)),
        *(
            ", ".join(name for name in known if name in names) or "none"
            for known in (_SHELLS, _INTERPRETERS, PACKAGE_MANAGERS)
        ),
        str(len(setuid)),
        size_text(image.size),
    )
