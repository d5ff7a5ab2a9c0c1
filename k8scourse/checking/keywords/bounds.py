"""Expectations about every container, toleration or address, where a few examples would miss one."""

import re
from collections.abc import Iterator
from contextlib import suppress
from http import HTTPStatus
from ipaddress import IPv4Address, IPv4Network

from k8scourse.analysis.images.writable_code import WritableCode, writable_code
from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import answer_backend, simulated
from k8scourse.checking.objects import has_api_token, is_gone
from k8scourse.kube.images.starting import find_shell
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.request import OUTSIDE
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import choice, fields, list_of, matching
from k8scourse.scenario.wording.fields import Argument

_OPENING = choice("shell", "token", "root", "writable image", "writable code")
_RANGE = matching(r"^[0-9]+(\.[0-9]+){3}/[0-9]+$")
_ADDRESS_RANGE = re.compile(r"\d+\.\d+\.\d+\.\d+(?:/\d+)?")
_LAST_ADDRESS = 2**32 - 1


@expectation(
    "intruder",
    "{selector: app=web, finds_no: [shell, token], cannot_write: /tmp/x}",
    fields("selector", "namespace cannot_write", finds_no=list_of(_OPENING)),
    is_symptom=True,
    reasons={
        "no_pod_selected": "no Pod has the label `{selector}`",
        "shell_found": "the image `{image}` has the shell `{shell}`",
        "token_found": "a Pod has an API token",
        "root_allowed": "the container `{container}` may run as root, "
        "because `runAsNonRoot: true` does not apply to it",
        "image_writable": "the container `{container}` can write to the directories of its image",
        "path_writable": "the container `{container}` can write `{path}`",
        "code_not_running": "the container `{container}` does not run, so its files cannot be examined",
        "code_writable_by_root": "the program runs as `root`, who may overwrite `{path}`",
        "code_writable_by_owner": "the program's user owns `{path}`, and an owner can always change it",
        "code_writable_by_mode": "the permissions of `{path}` let the program's user write to it",
    },
)
def intruder(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """This holds in every container of these Pods.

    `root` requires `runAsNonRoot`, and `writable image` a read-only root filesystem. `writable code` is any file or
    folder of the program or its libraries that the container can write or owns.
    """
    cluster = answer_backend(context).cluster
    selected = cluster.list("pods", namespace=argument.get("namespace", "default"), selector=argument["selector"])
    pods = [pod for pod in selected if not is_gone(pod)]
    if not pods:
        return UnmetExpectation(failure_reason("no_pod_selected", selector=argument["selector"]))
    for pod in pods:
        for container in pod["spec"]["containers"]:
            if found := next(_openings(cluster, pod, container, argument), None):
                command = _intrusion(found, pod, container)
                return UnmetExpectation(found, command=command, shows="open")
    return None


def _intrusion(found: FailureReason, pod: Object, container: Object) -> str:
    """Return the command with which an intruder uses a shell, or "" for any other opening."""
    place = f"{pod['metadata']['name']} -n {pod['metadata']['namespace']} -c {container['name']}"
    return f"kubectl exec {place} -- {found.facts['shell']} -c 'echo open'" if "shell" in found.facts else ""


def _openings(cluster: Cluster, pod: Object, container: Object, argument: Argument) -> Iterator[FailureReason]:
    """Yield what a container offers an intruder, of the things that the goal rules out."""
    processes = cluster.view.component(Kubelet).tools.processes
    forbidden = argument.get("finds_no", ())
    name = container["name"]
    settings = {**(pod["spec"].get("securityContext") or {}), **(container.get("securityContext") or {})}
    if "shell" in forbidden and (shell := find_shell(processes.image(container))):
        yield failure_reason("shell_found", image=container["image"], shell=shell)
    if "token" in forbidden and has_api_token(pod):
        yield failure_reason("token_found")
    if "root" in forbidden and not settings.get("runAsNonRoot"):
        yield failure_reason("root_allowed", container=name)
    if "writable image" in forbidden and not settings.get("readOnlyRootFilesystem"):
        yield failure_reason("image_writable", container=name)
    path = argument.get("cannot_write")
    target = processes.running(pod, container)
    if path and target and not processes.server_machine(*target).write_error(path):
        yield failure_reason("path_writable", container=name, path=path)
    if "writable code" in forbidden:
        if target is None:
            yield failure_reason("code_not_running", container=name)
            return
        for found in writable_code(processes.image(container), processes.server_machine(*target)):
            yield _code_reason(found)


def _code_reason(found: WritableCode) -> FailureReason:
    if found.cause == "root":
        return failure_reason("code_writable_by_root", path=found.path)
    if found.cause == "owner":
        return failure_reason("code_writable_by_owner", path=found.path)
    return failure_reason("code_writable_by_mode", path=found.path)


@expectation(
    "tolerates_only",
    "{deployment: worker, node: gpu-1}",
    fields("deployment node"),
    reasons={
        "toleration_broad": ["a toleration with `operator: Exists` accepts any value", "of the key `{key}`"],
        "toleration_unneeded": "the Pods tolerate `{taint}`, which is not a taint of `{node}`",
    },
)
def tolerates_only(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Each toleration of the Deployment names the key and the value of one of that node's taints."""
    node = context.find({"kind": "Node", "name": argument["node"]})
    taints = {(taint["key"], taint.get("value", "")) for taint in get_path(node, "spec.taints") or ()}
    deployment = context.find({"kind": "Deployment", "name": argument["deployment"]})
    for toleration in get_path(deployment, "spec.template.spec.tolerations") or ():
        key = toleration.get("key", "")
        if key.startswith("node.kubernetes.io/") and "tolerationSeconds" in toleration:
            continue  # Every Pod gets these, and a template may only set their time.
        if toleration.get("operator") == "Exists":
            return UnmetExpectation(failure_reason("toleration_broad", key=key))
        if (key, toleration.get("value", "")) not in taints:
            taint = f"{key}={toleration.get('value', '')}"
            return UnmetExpectation(failure_reason("toleration_unneeded", taint=taint, node=argument["node"]))
    return None


@expectation(
    "admits",
    '{url: "http://shop.example/staff", only: 192.0.2.0/24}',
    {**fields("url", only=_RANGE, at_least=_RANGE, at_most=_RANGE), "minProperties": 2, "maxProperties": 2},
    is_symptom=True,
    reasons={
        "address_refused": "the address {address} is refused, although it is in `{range}`",
        "address_admitted": "the address {address} is let in, although it is not in `{range}`",
    },
)
def admits(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Every address in the range gets past the Ingresses, and no other.

    `at_least` or `at_most` in place of `only` tests one half.
    """
    cluster = answer_backend(context).cluster
    [bound] = argument.keys() - {"url"}
    permitted = IPv4Network(argument[bound])
    for address in _boundary_addresses(cluster, permitted):
        [trace] = simulated([cluster.request(f"{OUTSIDE}/{address}", argument["url"])])
        is_refused = trace.code in (None, HTTPStatus.FORBIDDEN)
        if address in permitted and is_refused and bound != "at_most":
            return UnmetExpectation(failure_reason("address_refused", address=str(address), range=str(permitted)))
        if address not in permitted and not is_refused and bound != "at_least":
            return UnmetExpectation(failure_reason("address_admitted", address=str(address), range=str(permitted)))
    return None


def _boundary_addresses(cluster: Cluster, permitted: IPv4Network) -> list[IPv4Address]:
    """Return one address for each interval that no annotation of an Ingress divides."""
    ranges = [permitted]
    for ingress in cluster.view.informers.list("ingresses.networking.k8s.io"):
        for text in _ADDRESS_RANGE.findall(" ".join((ingress["metadata"].get("annotations") or {}).values())):
            with suppress(ValueError):
                ranges.append(IPv4Network(text, strict=False))
    starts = {0}
    for network in ranges:
        starts |= {int(network.network_address), min(int(network.broadcast_address) + 1, _LAST_ADDRESS)}
    return [IPv4Address(start) for start in sorted(starts)]
