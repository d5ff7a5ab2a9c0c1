"""Tells running scripts about the changes that others make to their files.

The writes of exec commands, of exited containers and of the kubelet are recorded in the reader's state. Those of a
running container are computed when the reader needs them, so that they cost nothing while nobody looks.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from heapq import merge
from itertools import takewhile, tee
from posixpath import basename
from typing import TYPE_CHECKING

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.images.behavior import process_of
from k8scourse.kube.kubelet.runtime import RUNNING, Target, all_containers
from k8scourse.kube.kubelet.written_files import Mount, container_files, disk_changes, disk_mounts, writable_layer
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.shell.commands import is_bare_shell, process_steps, replay_budget
from k8scourse.kube.shell.filesystem import FileSystem
from k8scourse.kube.shell.kernel import Kernel
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS
from k8scourse.kube.shell.updates import FileUpdate, update_between

if TYPE_CHECKING:
    from k8scourse.kube.kubelet.processes import Processes

MAX_WRITERS = 4
"""How many running scripts a reader can follow. Each of them is replayed whenever the reader is."""


class FileUpdates:
    """The updates for the scripts of all containers."""

    def __init__(self, processes: Processes, context: ComponentContext) -> None:
        self._processes = processes
        self._context = context
        self._replays: dict[object, Iterator[FileUpdate]] = {}
        self._replays_at = 0

    def is_script(self, container: Object) -> bool:
        """Return whether a container's process may read a file after its start."""
        image = self._processes.image(container)
        argv = () if image.fixed else process_of(container, image)
        return bool(argv) and basename(argv[0]) not in KNOWN_PROGRAMS and not is_bare_shell(argv)

    def neighbors(self, target: Target) -> list[Target]:
        """Return the other started containers that run a script and share a disk with *target*."""
        disks = {mount.disk for mount in self._mounts(target)}
        return [
            (pod, container, runtime, state)
            for pod, runtime in self._processes.users_of(disks)
            for container in all_containers(pod)
            if (state := runtime.containers.get(container["name"])) is not None
            and not disks.isdisjoint(state.found or ())
            and (runtime.uid, container["name"]) != (target[2].uid, target[1]["name"])
            and self.is_script(container)
        ]

    def is_crowded(self, target: Target) -> bool:
        """Return whether too many scripts use a container's disks for them to see each other's writes."""
        return self.is_script(target[1]) and len(self._running_neighbors(target)) > MAX_WRITERS

    def _running_neighbors(self, target: Target) -> list[Target]:
        return [neighbor for neighbor in self.neighbors(target) if neighbor[3].state == RUNNING]

    def _followed(self, target: Target) -> list[Target]:
        running = self._running_neighbors(target)
        return running if len(running) <= MAX_WRITERS else []

    def of(self, reader: Target) -> Iterator[FileUpdate]:
        """Yield the updates for a container in order of time, including future ones."""
        start = reader[3].started_at
        recorded = [update for update in reader[3].updates if update.at >= start]
        live = (self._as_seen_by(reader, writer, self._writes(writer)) for writer in self._followed(reader))
        yield from merge(sorted(recorded, key=_time), *live, key=_time)

    def starts(self, writer: Target) -> None:
        """Let the readers of a starting container's disks take its future writes into account."""
        if self.is_script(writer[1]):
            for reader in self._followed(writer):
                self._recompute(reader)

    def exits(self, writer: Target) -> None:
        """Record the writes of a container that is about to exit, after which they can no longer be computed."""
        readers = self.neighbors(writer) if self.is_script(writer[1]) else ()
        if readers and sum(reader[3].state == RUNNING for reader in readers) <= MAX_WRITERS:
            now = self._context.engine.now
            writes = [update for update in takewhile(lambda one: one.at <= now, self._writes(writer)) if update.changes]
            for reader in readers:
                self._record(reader, self._as_seen_by(reader, writer, writes))

    def written(self, writer: Target, update: FileUpdate) -> None:
        """Record a write that does not come from the main process of *writer*."""
        if self.is_script(writer[1]):
            self._record(writer, [update])
        for reader in self.neighbors(writer):
            self._record(reader, self._as_seen_by(reader, writer, [update]))

    def projected(self, reader: Target, before: Mapping[str, str], after: Mapping[str, str]) -> None:
        """Record that the kubelet has replaced the files of a ConfigMap, Secret or downward API volume."""
        paths = [path for path in {**before, **after} if before.get(path) != after.get(path)]
        state = reader[3]
        replaced = {path: before.get(path) for path in paths}
        state.replaced_files = {**replaced, **(state.replaced_files or {})}
        if previous := state.previous:
            state.previous = replace(previous, replaced_files={**replaced, **(previous.replaced_files or {})})
        self._record(reader, [FileUpdate(self._context.engine.now, {path: after.get(path) for path in paths})])

    def _record(self, reader: Target, updates: Iterable[FileUpdate]) -> None:
        state = reader[3]
        ending = state.termination or state.last
        end = ending.finished_at if state.state != RUNNING and ending else self._context.engine.now
        state.updates += tuple(update for update in updates if update.changes and update.at <= end)
        self._recompute(reader)

    def _recompute(self, reader: Target) -> None:
        pod, container, runtime, state = reader
        if state.state == RUNNING:
            arguments = (key_of(pod), runtime.uid, container["name"], state.serial)
            self._context.engine.call_soon("kubelet", "files_changed", *arguments)

    def _writes(self, writer: Target) -> Iterator[FileUpdate]:
        """Return a script's own writes. Readers that ask at the same time share one replay."""
        _, container, runtime, state = writer
        if self._replays_at != self._context.engine.now:
            self._replays, self._replays_at = {}, self._context.engine.now
        key = (runtime.uid, container["name"], state.serial, len(state.updates), len(state.responses), state.sigterm)
        self._replays[key], writes = tee(self._replays.get(key) or self._replay(writer))
        return writes

    def _replay(self, writer: Target) -> Iterator[FileUpdate]:
        """Yield a script's own writes, and an empty update whenever it waits so that the reader can stop asking."""
        pod, container, runtime, state = writer
        machine = self._processes.machine(pod, container, runtime, replace(state), state.started_at)
        # Following the writer's own neighbors would lead back to the reader.
        machine.updates = lambda: sorted(state.updates, key=_time)
        machine.budget = replay_budget(self._context.engine.now - state.started_at)
        for step in process_steps(self._processes.argv(*writer), machine, Kernel(fast_forward=True)):
            at = state.started_at + step.at
            if step.root is not None and step.previous is not None:
                yield update_between(at, FileSystem(root=step.previous), FileSystem(root=step.root))
            else:
                yield FileUpdate(at, {})

    def _as_seen_by(self, reader: Target, writer: Target, updates: Iterable[FileUpdate]) -> Iterator[FileUpdate]:
        """Translate the paths of a writer's updates, and skip those that the reader found when it started."""
        pod, container, _, state = writer
        source = (writable_layer(pod, container, state), *self._mounts(writer))
        destination, start = self._mounts(reader), reader[3].started_at
        for at, changes in updates:
            if at > start or (at == start and state.start_order > reader[3].start_order):
                yield FileUpdate(at, container_files(destination, disk_changes(source, changes)))

    def _mounts(self, target: Target) -> Sequence[Mount]:
        return disk_mounts(*target[:3], self._context.informers)


def _time(update: FileUpdate) -> int:
    return update.at
