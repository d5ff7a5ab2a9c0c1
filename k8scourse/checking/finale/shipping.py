"""What happens to a program that the learner has shipped. exercises/capstone/ship-it states the same as goals."""

from base64 import b64decode, b64encode
from collections.abc import Callable, Mapping
from functools import lru_cache
from http import HTTPStatus

from k8scourse.analysis.reasons.links import follow
from k8scourse.api import Cluster
from k8scourse.checking.finale.launch import NAMESPACE, WORKLOADS, Launch
from k8scourse.cluster.visitors import Visit
from k8scourse.kube.component_helpers.http_messages import Effect
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.images.builder.folders import read_folder
from k8scourse.kube.images.listening import volume_at
from k8scourse.kube.images.starting import find_shell
from k8scourse.kube.kubelet.runtime import find_container
from k8scourse.kube.machinery.cron import parse_schedule
from k8scourse.kube.machinery.duration import HOUR, SECOND
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.request import OUTSIDE
from k8scourse.kube.shell.tree import File, walk
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.shop.packages import MANIFEST_FOLDER, SECRET, SECRET_KEY, SOURCE_FOLDER
from k8scourse.simulation.journal import Reason
from k8scourse.views.live.object_keys import key_of

_PATIENCE = 600
"""The seconds for which a drill waits for Pods. The scheduler may take five minutes to try one again."""
_NEW_PASSWORD = "changed-by-the-owner"


@lru_cache(maxsize=15)
def play(cluster: Cluster, title: str) -> Launch:
    """Play one of `SCRIPTS`. Neither *cluster* nor the result may be changed. Raises StepLimitError."""
    launch = Launch(cluster)
    if problem := _edited_source(launch) or _failed_build(launch) or launch.outage():
        launch.fail(problem if title == "Launch" else failure_reason("not_online"))
    else:
        launch.has_run = True
        SCRIPTS[title](launch)
    return launch


def _files(launch: Launch, folder: str) -> dict[str, str]:
    """Return the text of the files in a folder, by their path in the workspace."""
    workspace = launch.cluster.workspace
    nodes = walk(read_folder(workspace, folder)) if workspace.kind(folder) == "directory" else ()
    return {f"{folder}/{path.lstrip('/')}": node.content or "" for path, node in nodes if isinstance(node, File)}


def _edited_source(launch: Launch) -> FailureReason | None:
    files = _files(launch, SOURCE_FOLDER)
    for path, text in launch.package.application.source.items():
        if files.get(f"{SOURCE_FOLDER}/{path}", "").replace("\r\n", "\n") != text:
            return failure_reason("source_edited", path=f"{SOURCE_FOLDER}/{path}")
    return None


def _failed_build(launch: Launch) -> FailureReason | None:
    build = launch.cluster.control.image_builder.last
    path = f"{SOURCE_FOLDER}/Dockerfile"
    if build is None:
        return failure_reason("dockerfile_missing", path=path)
    return failure_reason("build_fails", path=path, error=str(build.error)) if build.error else None


def _launch(launch: Launch) -> None:
    launch.show("Your image is built, and your manifests are applied to a new cluster.")
    launch.run(30)
    if launch.failed_requests:
        launch.fail(failure_reason("launch_drops_requests", *_first_failure(launch), failed=launch.failed_requests))
    else:
        launch.show(f"Visitors get the page at **{launch.package.host}**.")


def _first_failure(launch: Launch) -> tuple[Reason, ...]:
    """Return the reasons for the first of the visitors' requests that failed."""
    cluster = launch.cluster
    for seconds_ago in range(launch.seconds, 0, -1):
        for visit in cluster.view.visits(cluster.now - seconds_ago * SECOND):
            if not visit.is_answered and visit.why:
                early = _early_request(launch, visit)
                return (early,) if early else follow(cluster, visit.why).chain
    return ()


def _early_request(launch: Launch, visit: Visit) -> FailureReason | None:
    """Describe a request that failed at a Pod which serves by now, if no probe could have held it back."""
    for pod, container, *_ in launch.servers():
        if key_of(pod) in visit.path and not container.keys() & {"readinessProbe", "startupProbe"}:
            return failure_reason("served_too_early", seconds=launch.package.settings.startup_seconds)
    return None


def _maintenance(launch: Launch) -> None:
    shape = launch.package.shape
    trace = launch.send(OUTSIDE, "POST", f"{launch.url}{shape.form_path}", shape.form)
    if trace.response is None or trace.code != HTTPStatus.SEE_OTHER:
        launch.fail(failure_reason("not_saved", launch.cause_of(trace), noun=shape.noun))
        return
    place = _place_of(launch, next(effect for effect in trace.response.effects if effect.path))
    launch.run(5)
    launch.show(f"A visitor adds a new **{shape.noun}**.")
    if shape.has_job and (problem := _run_nightly_job(launch)):
        launch.fail(problem)
        return
    if not launch.shows(shape.trace):
        launch.fail(failure_reason("not_shared", place, noun=shape.noun))
        return
    for node in sorted({pod["spec"]["nodeName"] for pod in launch.pods()}):
        if problem := _drain(launch, node):
            launch.fail(problem)
            return
        if not launch.shows(shape.trace):
            launch.fail(failure_reason("lost_in_drain", place, node=node, noun=shape.noun))
            return
    launch.has_data = True
    launch.show(f"Every Pod has been replaced, and the {shape.noun} is still there.")


def _place_of(launch: Launch, write: Effect) -> FailureReason:
    """Return where a container has written a file."""
    pod = launch.cluster.get("pod", write.pod[1], namespace=write.pod[0])
    directory = write.path.rpartition("/")[0]
    volume = volume_at(pod, find_container(pod, write.container), write.path)
    container = write.container
    if claim := get_path(volume, "persistentVolumeClaim.claimName"):
        return failure_reason("written_to_claim", container=container, directory=directory, claim=claim)
    for source in volume.keys() - {"name"}:
        name = volume["name"]
        return failure_reason("written_to_volume", container=container, directory=directory, volume=name, source=source)
    return failure_reason("written_to_container", container=container, directory=directory)


def _drain(launch: Launch, node: str) -> FailureReason | None:
    keys = [f"Node//{node}"]
    launch.show(f"An administrator drains **{node}** for maintenance.", keys)
    if not launch.kubectl(f"drain {node} --ignore-daemonsets --delete-emptydir-data --force --timeout={_PATIENCE}s"):
        budgets = launch.cluster.list("poddisruptionbudgets", namespace=NAMESPACE)
        return failure_reason("drain_blocked", *launch.obstacle(*budgets), node=node)
    if not launch.wait(launch.is_settled, _PATIENCE) and (outage := launch.outage()):
        return failure_reason("down_after_drain", outage, node=node)
    launch.kubectl(f"uncordon {node}")
    return None


def _run_nightly_job(launch: Launch) -> FailureReason | None:
    """Start the CronJob ahead of its schedule, and return what is wrong."""
    cron_job = next(launch.workloads("cronjobs"), None)
    if cron_job is None:
        return failure_reason("cron_job_missing")
    name = cron_job["metadata"]["name"]
    if cron_job["spec"].get("suspend"):
        return failure_reason("cron_job_suspended", name=name)
    if not _runs_daily(cron_job, launch.cluster.now):
        return failure_reason("cron_job_skips_nights", name=name, schedule=cron_job["spec"]["schedule"])
    launch.kubectl(f"create job nightly-check --from=cronjob/{name}")
    if launch.wait(lambda: launch.shows(launch.package.shape.trace), 60):
        launch.show(f"The CronJob `{name}` is started ahead of its schedule, and writes the **report**.")
        return None
    pods = launch.cluster.list("pods", namespace=NAMESPACE, selector="job-name=nightly-check")
    log = launch.cluster.kubectl("logs job/nightly-check --tail=1").stdout.strip()
    obstacle = launch.obstacle(*pods)
    is_running = bool(log) and not obstacle and not any(map(is_terminal, pods))
    return failure_reason("report_missing", *(() if log else obstacle), name=name, log=log, is_running=is_running)


def _runs_daily(cron_job: Object, now: int) -> bool:
    schedule = parse_schedule(cron_job["spec"]["schedule"])
    for day in range(366):
        start = now + day * 24 * HOUR
        # A night on which the clocks change is an hour longer.
        if (schedule.next(start, cron_job["spec"].get("timeZone")) or start + 26 * HOUR) > start + 25 * HOUR:
            return False
    return True


def _password(launch: Launch) -> None:
    secret = launch.cluster.get("secret", SECRET, namespace=NAMESPACE)
    encoded = get_path(secret, ("data", SECRET_KEY)) or ""
    password = b64decode(encoded).decode(errors="replace")
    launch.run(5)
    launch.show("A stranger gets your files and your image, and looks for the **password**.")
    own_files = {**_files(launch, MANIFEST_FOLDER), **_files(launch, SOURCE_FOLDER)}
    for path, text in own_files.items():
        for number, line in enumerate(text.splitlines(), 1):
            if password and (password in line or encoded in line):
                launch.reached.append("the password")
                launch.fail(failure_reason("password_in_file", line=number, path=path, is_encoded=password not in line))
                return
    if not _accepts(launch, password):
        variable = launch.package.settings.password_variable
        launch.fail(failure_reason("login_fails", variable=variable, secret=SECRET))
        return
    launch.kubectl(f"delete secret {SECRET} --wait=false")
    launch.kubectl(f"create secret generic {SECRET} --from-literal={SECRET_KEY}={_NEW_PASSWORD}")
    launch.show(f"There is none. The owner changes the password in the Secret `{SECRET}`, and replaces the Pods.")
    launch.kubectl("delete pods --all --wait=false")
    launch.wait(launch.is_settled, _PATIENCE)
    if _accepts(launch, _NEW_PASSWORD):
        launch.show("The owner logs in with the new password. You did not have to change a file.")
    else:
        launch.fail(failure_reason("login_fails_after_change", launch.outage()))


def _accepts(launch: Launch, password: str) -> bool:
    login = b64encode(f"admin:{password}".encode()).decode()
    return all(trace.code == HTTPStatus.OK for trace in launch.get("/admin", {"Authorization": f"Basic {login}"}))


def _break_in(launch: Launch) -> None:
    launch.run(5)
    servers = launch.servers()
    keys = [key_of(pod) for pod, *_ in servers]
    launch.show("Through a bug, an **intruder** can start commands in your container.", keys)
    problems = {}
    for target in servers:
        container = target[1]
        image = launch.processes.image(container)
        if not launch.processes.server_machine(*target).identity.user:
            problems["root"] = failure_reason("runs_as_root", container=container["name"])
        if shell := find_shell(image):
            problems["a shell"] = failure_reason("has_shell", image=container["image"], shell=shell)
    launch.reached += problems
    launch.problems += problems.values()
    launch.run(5)
    launch.show(" ".join(map(str, launch.problems)) or "The intruder is not root, and finds no shell.", keys)


def _release(launch: Launch) -> None:
    workloads = list(launch.workloads(*WORKLOADS))
    if not workloads:
        launch.fail(failure_reason("pods_unmanaged"))
        return
    launch.run(5)
    old_pods = {pod["metadata"]["uid"] for pod, *_ in launch.servers()}
    for workload in workloads:
        launch.kubectl(f"rollout restart {workload['kind'].lower()}/{workload['metadata']['name']}")
    launch.run(4)
    seconds = launch.package.settings.startup_seconds
    launch.show(f"A **release** replaces the Pods. Each new one needs {seconds} seconds before it can respond.")

    def is_finished() -> bool:
        return old_pods.isdisjoint(pod["metadata"]["uid"] for pod in launch.pods()) and launch.is_settled()

    if not launch.wait(is_finished, _PATIENCE):
        launch.fail(failure_reason("release_unfinished", *launch.obstacle(*launch.pods(), *workloads)))
    elif failed := launch.failed_requests:
        launch.fail(failure_reason("release_drops_requests", *_first_failure(launch), failed=failed))
    else:
        launch.show("All Pods are replaced, and no request has failed.")


SCRIPTS: Mapping[str, Callable[[Launch], None]] = {
    "Launch": _launch,
    "Data": _maintenance,
    "Password": _password,
    "Break-in": _break_in,
    "Release": _release,
}
"""The drills by title, in their order."""
