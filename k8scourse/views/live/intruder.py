"""What an intruder finds in a running container, and what has come of their last command."""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from posixpath import basename, dirname
from typing import TYPE_CHECKING

from k8scourse.analysis.images.writable_code import WritableCode, code_folder, writable_code
from k8scourse.kube.images.builder.report import size_text
from k8scourse.kube.images.image import Image
from k8scourse.kube.images.starting import SHELLS
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import ExecRecord
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.tree import Directory, File, find, walk
from k8scourse.views.images.surface import PACKAGE_MANAGERS
from k8scourse.views.live.cards import pod_state, pod_status_text
from k8scourse.views.live.diagram import Box, Meter, Rect, Row
from k8scourse.views.live.object_keys import Objects, short_name
from k8scourse.views.live.placed import LINE, Label, Part, Wire, placed_scene
from k8scourse.views.live.pod_inside import PodSceneBuilder
from k8scourse.views.live.scene import Note, Scene

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_UNNEEDED = {"shell": "shell", "installers": "installers", "tools": "other tools"}
_FAMILIAR = ("sh", "bash", *PACKAGE_MANAGERS, "rm", "cat")
_PYTHON = ("python", "pydoc", "pdb", "idle")
_ACCESS = {"root": "writable", "owner": "user owns it", "mode": "replaceable"}
_FULL_BAR = 60_000_000
"""The bytes at which the bar is full. It is the same for all images, so that they can be compared."""
_MAX_LISTED = 40

_FIGURE = Rect(44, 0, 104, 92)
_TERMINAL = Rect(0, 92, 192, 142)
_CONTAINER = Rect(220, 0, 340, 234)
_NEEDED_ROW = Rect(232, 58, 100, 64)
_UNNEEDED_ROW = _NEEDED_ROW._replace(y=156)
_TILE_STEP = 108
_SIZE = Rect(220, 242, 340, 34)


class IntruderSceneBuilder(PodSceneBuilder):
    """Shows the first container of the Pod that `PodSceneBuilder` would show, or the one of the last command.

    With the field `code`, the intruder's command is aimed at the program's code.
    """

    invitation = "Play the intruder with kubectl exec. Select a part of the image to learn more about it."

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        pod = self._chosen_pod(cluster, objects)
        parts = list(self._inside_parts(cluster, pod)) if pod else []
        return placed_scene("intruder", parts or [*_intruder(None, "$"), _no_container(cluster, pod)])

    def _inside_parts(self, cluster: BaseCluster, pod: Object) -> Iterator[Part]:
        """Yield nothing if the container does not run."""
        processes = cluster.view.component(Kubelet).tools.processes
        entered = self._last_exec.container if self._last_exec else ""
        container = max(pod["spec"]["containers"], key=lambda container: container["name"] == entered)
        target = processes.running(pod, container)
        if target is None or pod_state(pod) in ("pending", "starting"):
            return
        image = processes.image(container)
        machine = processes.machine(*target, target[3].started_at)
        execs = [record for record in processes.execs_in(target) if not self.moment or record.time < self.moment.time]
        last = execs[-1] if execs else None
        yield from _intruder(last, "$" if machine.identity.user else "#")
        user = f"runs as {_user_name(machine.identity.user)}"
        yield Box("//container", short_name(pod), kind="Container of", aside=user, shape="image", at=_CONTAINER)
        programs = _programs(image.tree) if image.tree else {}
        tiles = _needed(image, machine, programs, execs) | _unneeded(image, programs)
        if last:
            aim = "code" if "code" in self.fields else _category(basename(last.command[0]))
            yield from _attack(tiles, aim, last)
        for text, row in (("What the program needs", _NEEDED_ROW), ("What it does not need", _UNNEEDED_ROW)):
            yield Label(text, Rect(row.x, row.y - LINE - 5, 300, LINE))
        yield from tiles.values()
        if image.tree:
            note = Note(container["image"], ["The size of a base image is that of its download."], "docker images")
            yield Box(
                "Image//size", "", rows=[_size(basename(container["image"]), image)], shape="size", note=note, at=_SIZE
            )


def _size(name: str, image: Image) -> Row | Meter:
    if image.layers and not image.layers[0].size:
        return Row(f"Image {name}: its base and {size_text(image.size)}")
    return Meter(f"Image {name}: {size_text(image.size)}", image.size / _FULL_BAR)


def _intruder(last: ExecRecord | None, prompt: str) -> Iterator[Box]:
    note = Note("The intruder", ["They can start any program that the container has, as `kubectl exec` does."], "")
    yield Box("Intruder//intruder", "Intruder", shape="intruder", note=note, at=_FIGURE)
    rows = [Row(f"{prompt} ▌", style="code")]
    if last:
        rows = [Row(f"{prompt} {shlex.join(last.command)}", style="code"), Row(_result(last))]
        note = Note("The last command", [row.text for row in rows], "")
    yield Box("Intruder//terminal", "Terminal", rows=rows, shape="terminal", note=note, at=_TERMINAL)


def _result(record: ExecRecord) -> str:
    lines = record.output.strip().splitlines()
    if record.exit_code is None:
        # Each layer of the runtime puts its own words in front, so the cause is at the end.
        return record.output.removesuffix(": unknown").rpartition(": ")[2]
    if lines:
        return lines[-1] if record.exit_code else "\n".join(lines[-3:])
    return f"(changed {record.written[0]})" if record.written else f"(exit code {record.exit_code})"


def _no_container(cluster: BaseCluster, pod: Object | None) -> Box:
    build = cluster.control.image_builder.last if cluster.view.images_revision else None
    rows = [Row(f"Pod {short_name(pod)}: {pod_status_text(pod, is_plain=True)}" if pod else "There is no Pod.")]
    if build and build.error:
        rows = [Row("The last build failed, and made no image.")]
    return Box("//container", "No container runs", rows=rows, shape="missing", at=_CONTAINER)


def _category(program: str) -> str:
    if program in SHELLS:
        return "shell"
    if program.rstrip("0123456789.") in (*PACKAGE_MANAGERS, "apt", "dpkg"):
        return "installers"
    return "runtime" if program.startswith(_PYTHON) else "tools"


@lru_cache(maxsize=8)
def _programs(tree: Directory) -> Mapping[str, Sequence[str]]:
    """Return the names of an image's programs by category, beginning with the familiar ones."""
    names = set()
    for path, _ in walk(tree):
        if dirname(path).endswith(("bin", "/busybox")) or basename(path) in SHELLS:
            file = find(tree, path)
            if isinstance(file, File) and file.mode & 0o111:
                names.add(basename(path))
    programs: dict[str, list[str]] = {}
    for name in sorted(names, key=lambda name: ((*_FAMILIAR, name).index(name), name)):
        programs.setdefault(_category(name), []).append(name)
    return programs


def _tile(key: str, name: str, summary: str, contents: Sequence[str], shape: str) -> Box:
    listed = ", ".join(f"`{item}`" for item in contents[:_MAX_LISTED]) + (", …" if contents[_MAX_LISTED:] else "")
    return Box(f"Files//{key}", name, rows=[Row(summary)], shape=shape, note=Note(name, [listed or summary], ""))


def _in_row(tiles: Sequence[Box], first: Rect) -> dict[str, Box]:
    return {
        basename(tile.key): replace(tile, at=first._replace(x=first.x + index * _TILE_STEP))
        for index, tile in enumerate(tiles)
    }


def _needed(
    image: Image, machine: Machine, programs: Mapping[str, Sequence[str]], execs: Sequence[ExecRecord]
) -> dict[str, Box]:
    folder = code_folder(image, machine)
    tiles = [_tile("code", "its code", basename(folder) or folder, [folder], "needed")]
    if image.application:
        libraries = image.application.libraries
        tiles.append(_tile("libraries", "libraries", ", ".join(libraries), libraries, "needed"))
        tiles.append(_tile("runtime", "Python", "runs the code", programs.get("runtime", ()), "needed"))
    placed = _in_row(tiles, _NEEDED_ROW)
    if not execs or image.tree is None:
        return placed
    access = {found.part: _access(found, folder) for found in writable_code(image, machine)}
    if image.application and any(is_within(path, folder) for record in execs for path in record.written):
        access["code"] = "overwritten"
        placed["code"] = replace(placed["code"], state="failing")
    for part in ("code", "libraries"):
        if tile := placed.get(part):
            rows = [*tile.rows, Row(access.get(part, "read-only"), style="status")]
            placed[part] = replace(tile, rows=rows, shape="needed" if part in access else "locked")
    return placed


def _access(found: WritableCode, folder: str) -> str:
    """Say how a part can be changed. To own a folder around the code is not to own the code."""
    is_indirect = found.part == "code" and found.cause == "owner" and not is_within(found.path, folder)
    return "replaceable" if is_indirect else _ACCESS[found.cause]


def _unneeded(image: Image, programs: Mapping[str, Sequence[str]]) -> dict[str, Box]:
    tiles = []
    for key, name in _UNNEEDED.items():
        if found := programs.get(key):
            tiles.append(_tile(key, name, ", ".join(found[:2]) + (", …" if found[2:] else ""), found, "unneeded"))
        elif image.tree is None or image.is_open:
            tiles.append(_tile(key, name, "not known", (), "missing"))
        else:
            tiles.append(_tile(key, name, "none", (), "absent"))
    return _in_row(tiles, _UNNEEDED_ROW)


def _attack(tiles: dict[str, Box], aim: str, record: ExecRecord) -> list[Wire]:
    """Give the tile at which a command was aimed its verdict, and return the wire that leads to it."""
    if aim == "code" and "libraries" in tiles and tiles["libraries"].shape != "locked":
        tiles["libraries"] = replace(tiles["libraries"], state="failing")
        if tiles["code"].shape == "locked":
            return []
    tile = tiles.get(aim)
    if tile is None or tile.at is None or aim == "runtime":
        return []
    is_stopped = tile.shape in ("locked", "absent")
    if aim != "code":
        has_started = record.exit_code is not None
        is_stopped &= not has_started
        status = "started" if has_started else "not there" if is_stopped else "others remain"
        tile = replace(tile, rows=[*(() if is_stopped else tile.rows), Row(status, style="status")])
    tiles[aim] = replace(tile, state="ready" if is_stopped else "failing")
    x, y = (_NEEDED_ROW if aim == "code" else _UNNEEDED_ROW).left
    start = _TERMINAL.right[0], max(y, _TERMINAL.y + 24)
    if is_stopped:
        return [Wire("attack", [start, (_CONTAINER.x - 7, y)], "repelled", "cross")]
    return [Wire("attack", [start, (x if aim in ("code", "shell") else _CONTAINER.x, y)], "breach")]


def _user_name(user: int) -> str:
    return f"user {user}" if user else "root"
