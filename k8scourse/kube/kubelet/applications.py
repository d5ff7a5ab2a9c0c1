"""Runs the applications of `images/application.py` in containers."""

from collections.abc import Iterable, Iterator, Sequence
from http import HTTPStatus
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.component_helpers.http_messages import Effect, HttpRequest, HttpResponse
from k8scourse.kube.component_helpers.project_images import container_with_image
from k8scourse.kube.component_helpers.redis_servers import RedisServers
from k8scourse.kube.images.application import Exit, Job, Launch
from k8scourse.kube.kubelet.application_host import LIST_SUFFIX, ContainerHost, RedisLists, list_path
from k8scourse.kube.kubelet.runtime import ContainerRuntime, Target, find_container
from k8scourse.kube.machinery.objects import Object, ObjectKey, key_of
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.shell.commands import ProcessExit
from k8scourse.kube.shell.machine import SECOND
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.kube.kubelet.processes import Processes

_MAX_DEPTH = 4
"""How many applications may wait for each other. A wrong setting can make one call itself."""
_MAX_LIST_CHANGES = 1000


class ListChange(NamedTuple):
    """A change in the length of a Redis list, in the Pod with the given UID."""

    time: int
    uid: str
    path: str
    before: int
    after: int


class Applications:
    """The applications in all containers."""

    def __init__(self, processes: Processes, context: ComponentContext) -> None:
        self._processes = processes
        self._engine = context.engine
        self._informers = context.informers
        self._measurements = context.measurements
        self._heartbeats = context.heartbeats
        self._engine.services.provide(RedisServers, self)
        self._depth = 0
        self.idle_workers: tuple[tuple[ObjectKey, str, str, int], ...] = ()
        """The timer arguments of the workers that have nothing to do. They do not poll, so idle time costs nothing."""
        self.list_changes: tuple[ListChange, ...] = ()
        """The latest changes, oldest first. Files have no history, and a picture shows the queue as it was."""

    def begin(self, target: Target) -> None:
        """Start the application of a new container, if its command line and its files are those of one."""
        _, container, _, state = target
        state.launch = None
        state.work_item = None
        state.changed_source = ""
        application = self._processes.image(container).application
        if application is None:
            return
        argv = self._processes.argv(*target)
        machine = self._processes.machine(*target, state.started_at)
        state.launch = application.import_error(argv, machine)
        launch = application.launch(argv, self._processes.variables(*target))
        if state.launch is not None or launch is None:
            return
        if changed := application.changed_files(machine):
            state.changed_source = changed[0]
        elif not isinstance(launch, Job):
            state.launch = launch
        elif self._processes.missing_program(*target, argv) is None:
            state.launch = self._run_job(target, launch)
        if isinstance(launch := state.launch, Launch) and launch.worker is not None:
            self._engine.call_after(launch.startup_seconds * SECOND, "kubelet", "work", *_timer_arguments(target))

    def _run_job(self, target: Target, job: Job) -> Exit:
        host = ContainerHost(self._processes, target, [])
        code = job.run(host)
        self.apply(effect for effect in host.effects if effect.path)
        return Exit(code, "".join(effect.text for effect in host.effects if not effect.path).rstrip())

    def respond(self, target: Target, request: HttpRequest) -> HttpResponse | None:
        """Return the response of a container's application without changing anything, or None if it runs none."""
        launch = target[3].launch
        if not isinstance(launch, Launch):
            return None
        if self._depth >= _MAX_DEPTH:
            return HttpResponse(HTTPStatus.LOOP_DETECTED.value, "")
        host = ContainerHost(self._processes, target, [], request.turn)
        self._depth += 1
        try:
            response = launch.handle(request, host)
        finally:
            self._depth -= 1
        why = None
        if response.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
            pod = target[0]
            lines = [effect.text.strip() for effect in host.effects if effect.pod == key_of(pod) and not effect.path]
            # If another request has failed, its reason says more than the log does.
            log = "" if host.failure else "".join(lines[:1])
            why = reason_for(pod, Code.SERVER_ERROR, host.failure, status=response.status, log=log)
        return response._replace(effects=tuple(host.effects), is_constant=host.is_constant, why=why)

    def apply(self, effects: Iterable[Effect]) -> None:
        """Write to the logs and files of containers."""
        for effect in effects:
            namespace, name = effect.pod
            pod = self._informers.get("pods", name, namespace)
            target = self._processes.running(pod, find_container(pod, effect.container)) if pod else None
            if target is None:
                continue
            if effect.path:
                machine = self._processes.server_machine(*target)
                before = machine.files.copy()
                machine.files.write(effect.path, effect.text, append=effect.appends)
                self._processes.persist(*target, before, machine)
                if effect.path.endswith(LIST_SUFFIX):
                    lengths = (files.get(effect.path, "").count("\n") for files in (before, machine.files))
                    change = ListChange(self._engine.now, effect.uid, effect.path, *lengths)
                    self.list_changes = (*self.list_changes[-_MAX_LIST_CHANGES:], change)
                # The file may be a Redis list, and autoscalers do not poll while their metrics are constant.
                for follower in self._measurements.followers:
                    self._engine.call_soon(follower, "metrics_changed")
            else:
                target[3].add_log_lines(self._engine.now, [effect.text])

    def read_list(self, client: Object, address: str, password: str, name: str) -> list[str]:
        """Implement `RedisServers`."""
        return self._connect_to_redis(client, address, password, [], sends_hello=True).values(name)

    def run_command(
        self, client: Object, address: str, password: str, words: Sequence[str]
    ) -> tuple[str, tuple[Effect, ...]]:
        """Implement `RedisServers`."""
        effects: list[Effect] = []
        output = self._connect_to_redis(client, address, password, effects).run(*words)
        return output, tuple(effects)

    def _connect_to_redis(
        self, client: Object, address: str, password: str, effects: list[Effect], *, sends_hello: bool = False
    ) -> RedisLists:
        host, _, port = address.rpartition(":")
        if not host or not port.isdecimal():
            raise ConnectionError("missing port in address")
        runtime = self._processes.pods.get(key_of(client))
        if runtime is None:
            raise ConnectionError("the client is not running")
        # All containers of a Pod share its network.
        container = client["spec"]["containers"][0]
        target = client, container, runtime, runtime.containers[container["name"]]
        return ContainerHost(self._processes, target, effects).redis(host, int(port), password, sends_hello=sends_hello)

    def lists_of(self, pod: Object) -> RedisLists | None:
        """Return a copy of the lists in a Pod's Redis server, or None if it runs none."""
        container = container_with_image(pod, "redis")
        target = self._processes.running(pod, container) if container else None
        return RedisLists(ContainerHost(self._processes, target, [])) if target else None

    def list_length_at(self, pod: Object, name: str, time: int) -> int:
        """Return the length that a list in a Redis Pod had at the end of a moment, given in nanoseconds."""
        key = pod["metadata"]["uid"], list_path(name)
        changes = [change for change in self.list_changes if (change.uid, change.path) == key]
        if later := next((change for change in changes if change.time > time), None):
            return later.before
        if lists := self.lists_of(pod):
            return lists.length(name)
        return changes[-1].after if changes else 0

    def work(self, target: Target) -> None:
        """Let a worker finish its item and take the next one."""
        state = target[3]
        if not isinstance(state.launch, Launch) or state.launch.worker is None:
            return
        if target[2].node in self._heartbeats.powered_off:
            return
        worker = state.launch.worker
        if state.work_item is not None:
            host = ContainerHost(self._processes, target, [])
            retry_seconds = worker.finish(host, state.work_item)
            self.apply(host.effects)
            if retry_seconds and not state.has_received_sigterm:
                state.works_until = self._engine.now + retry_seconds * SECOND
                self._engine.call_at(state.works_until, "kubelet", "work", *_timer_arguments(target))
                return
            state.work_item = None
        is_killed_at_start = state.ending is not None and not state.ending.after
        if state.has_received_sigterm or is_killed_at_start:
            return
        host = ContainerHost(self._processes, target, [])
        state.work_item, seconds = worker.take(host)
        self.apply(host.effects)
        state.works_until = self._engine.now + seconds * SECOND
        if seconds:
            self._engine.call_at(state.works_until, "kubelet", "work", *_timer_arguments(target))
        else:
            self.idle_workers += (_timer_arguments(target),)

    def obstacle_of(self, target: Target) -> tuple[Reason | None, str]:
        """Return why a worker's next request for an item would fail, and what it would log. This changes nothing."""
        launch = target[3].launch
        if not isinstance(launch, Launch) or launch.worker is None:
            return None, ""
        host = ContainerHost(self._processes, target, [])
        item, _ = launch.worker.take(host)
        lines = [effect.text.strip() for effect in host.effects if not effect.path and item is None]
        return host.failure, "".join(lines[:1])

    def wake_workers(self) -> None:
        """Give the idle workers a turn, because files or the network have changed."""
        for arguments in self.idle_workers:
            self._engine.call_late("kubelet", "work", *arguments)
        self.idle_workers = ()

    def terminate(self, state: ContainerRuntime, launch: Launch) -> ProcessExit:
        """Send SIGTERM to an application, and return how it exits."""
        now = self._engine.now
        state.sigterm = (state.started_at, now)
        state.add_log_lines(now, [f"{launch.stopping_message}\n"])
        if state.work_item is None:
            return ProcessExit(0, now - state.started_at)
        # The item's timer must run first, even if it is due at this instant.
        return ProcessExit(0, max(state.works_until, now + 1) - state.started_at)


def startup_log(launch: Launch, elapsed: int) -> Iterator[tuple[int, str]]:
    """Yield the lines that an application logs by itself in its first *elapsed* nanoseconds, with their times."""
    yield 0, f"{launch.starting_message}\n"
    if launch.startup_seconds * SECOND <= elapsed:
        yield launch.startup_seconds * SECOND, f"{launch.listening_message}\n"


def _timer_arguments(target: Target) -> tuple[ObjectKey, str, str, int]:
    pod, container, runtime, state = target
    return key_of(pod), runtime.uid, container["name"], state.serial
