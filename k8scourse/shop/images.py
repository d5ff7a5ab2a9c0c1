"""The shop's images in the simulator. `photo_shop/__main__.py` is the counterpart for a real process."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from importlib.resources import files
from posixpath import basename

from k8scourse.kube.component_helpers.http_messages import HttpRequest, HttpResponse
from k8scourse.kube.images.application import Application, Host, Launch, LaunchError, Worker
from k8scourse.kube.images.builder.registry import ConfiguredRegistry
from k8scourse.kube.images.image import Image
from k8scourse.kube.shell.filesystem import FileSystem
from k8scourse.kube.shell.tree import Directory, Owner
from k8scourse.shop.photo_shop import worker
from k8scourse.shop.photo_shop.app import ROLES, USAGE_ERROR, App
from k8scourse.shop.photo_shop.interface import Request, ShopFailure
from k8scourse.shop.photo_shop.settings import RELEASES

_USER = 10001


@cache
def shop_images() -> Mapping[str, Image]:
    """Return the images that the shop's Dockerfile produces, by name."""
    source = _source()
    base = ConfiguredRegistry({}).find("docker.io/library/python:3.13-alpine")
    content = FileSystem({f"/app/{path}": text for path, text in source.items()}, base.root)
    content.store("/data", Directory({}, 0o755, Owner(_USER, _USER)))
    image = Image(
        application=Application("the photo shop", source, _launch),
        entrypoint=("python", "-m", "photo_shop"),
        cmd=("web",),
        user=f"{_USER}:{_USER}",
        workdir="/app",
        listens=frozenset(),
        tree=content.root,
        knows_files=True,
        is_open=True,
        # A role is an argument. As a `command`, it is not found.
        lacks=base.lacks.union(ROLES),
    )
    # The entry without a tag stands for all other tags.
    images = {"photo-shop": Image(pulls=False)}
    for version in RELEASES:
        images[f"photo-shop:{version}"] = replace(image, env=(*base.config.env.items(), ("SHOP_VERSION", version)))
    return images


@cache
def build_context() -> Mapping[str, str]:
    """Return the files from which a Dockerfile builds the shop, by path."""
    requirements = files("k8scourse.shop").joinpath("requirements.txt").read_text(encoding="utf-8")
    return {**_source(), "requirements.txt": requirements}


def _source() -> dict[str, str]:
    source = {}
    for folder in ("photo_shop", "photo_shop/pictures", "photo_shop/styles"):
        for file in sorted(files("k8scourse.shop").joinpath(folder).iterdir(), key=str):
            if file.name.endswith((".py", ".svg", ".css")):
                source[f"{folder}/{file.name}"] = file.read_text(encoding="utf-8")
    return source


def _launch(argv: Sequence[str], variables: Mapping[str, str]) -> Launch | LaunchError | None:
    if list(argv[1:3]) != ["-m", "photo_shop"] or not re.fullmatch(r"python[\d.]*", basename(argv[0])):
        return None
    try:
        app = App(argv[3:], variables)
    except ShopFailure as error:
        return LaunchError(USAGE_ERROR, f"ERROR {error}")
    return Launch(
        port=app.port,
        startup_seconds=app.release.startup_seconds,
        handle=partial(_handle, app),
        worker=Worker(worker.take_order, worker.finish_order) if app.role == "worker" else None,
        starting_message=app.starting_message,
        listening_message=app.listening_message,
        stopping_message=app.stopping_message,
    )


def _handle(app: App, request: HttpRequest, host: Host) -> HttpResponse:
    response = app.handle(Request(request.method, request.path, dict(request.headers), request.body), host)
    return HttpResponse(response.status, response.body, (("Content-Type", response.content_type), *response.headers))
