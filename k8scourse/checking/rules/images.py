"""Finds what makes a built image less secure."""

import re
import stat
from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.checking.rules.footprint import Footprint, Harm, Violation
from k8scourse.kube.images.starting import find_shell
from k8scourse.kube.images.users import UnknownUserError, user_of
from k8scourse.kube.shell.tree import File, walk

if TYPE_CHECKING:
    from k8scourse.kube.images.builder.builder import Build

_PRIVATE_PATH = re.compile(r"(^|/)(\.env(\..*)?|\.git/.*|\.npmrc|\.netrc|\.ssh/.*|\.aws/.*|id_rsa|.*\.(key|pem))$")
_CREDENTIAL_NAME = re.compile("PASSW|SECRET|TOKEN|CREDENTIAL|API_?KEY", re.IGNORECASE)
_MIN_SECRET_LENGTH = 6
"""A shorter text could occur in another file by chance."""


def weak_image(footprint: Footprint) -> Iterator[Violation]:
    """Yield the weaknesses of the image that was built last."""
    cluster = footprint.after
    if cluster.view.has_built_images and (build := cluster.control.image_builder.last) is not None:
        yield from map(Violation, _missing_hardening(build))
        for text in _weaknesses(build):
            yield Violation(text, harm=Harm.SECURITY)


def _missing_hardening(build: Build) -> Iterator[str]:
    """Yield a clause for each weakness that most ordinary images have too."""
    from k8scourse.kube.images.builder.image_builder import as_image  # Most tasks never load the builder.

    if _is_root(build):
        yield "the image runs as root"
    if find_shell(as_image(build)):
        yield "the image contains a shell"
    if any(file.mode & stat.S_IWOTH for file in added_files(build)):
        yield "the image adds a file that every user can change"


def added_files(build: Build) -> list[File]:
    """Return the files of the build's own layers, including those that a later layer hides."""
    files = []
    for layer in build.layers:
        files += [node for _, node in walk(layer.files) if isinstance(node, File)]
    return files


def _weaknesses(build: Build) -> Iterator[str]:
    """Yield a clause for each credential or way in that the build adds to its base image."""
    files = added_files(build)
    if any(file.mode & (stat.S_ISUID | stat.S_ISGID) for file in files):
        yield "the image adds a setuid or setgid file"
    inherited = build.base.config.env
    variables = {name: value for name, value in build.config.env.items() if value and inherited.get(name) != value}
    if any(_CREDENTIAL_NAME.search(name) for name in variables):
        yield "the image has a credential in an environment variable"
    if "LD_PRELOAD" in variables or any("--inspect" in value for value in variables.values()):
        yield "the image has a variable that lets other code into the process"
    for path, private in walk(build.request.context.all_files):
        if isinstance(private, File) and _PRIVATE_PATH.search(path) and any(_reveals(one, private) for one in files):
            yield f"a layer of the image has the content of `{path.lstrip('/')}`"


def _is_root(build: Build) -> bool:
    try:
        owner = user_of(build.config.user, build.root)
    except UnknownUserError:
        return build.config.user.partition(":")[0] == "root"
    return owner is not None and owner.user == 0


def _reveals(file: File, private: File) -> bool:
    if private.content is None:
        return file.content is None and file.size == private.size
    return len(private.content) >= _MIN_SECRET_LENGTH and private.content in (file.content or "")
