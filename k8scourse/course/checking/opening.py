"""The files and the first commands with which the workbench opens a task."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.analysis.access.subjects import GROUP, parse_subject
from k8scourse.api import Cluster
from k8scourse.cluster.manifests import items_of
from k8scourse.course.checking.answers import is_empty
from k8scourse.course.tasks.model import Task, TaskInstance
from k8scourse.host.workspace import Workspace
from k8scourse.kube.apiserver.request import Request, read_url
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.kube.shell.tree import Directory, File
from k8scourse.scenario.model import only_item

_LIST_RBAC_COMMAND = "get roles,rolebindings,clusterroles,clusterrolebindings -A -l '!kubernetes.io/bootstrapping'"
"""Lists all roles and bindings except the built-in ones."""

_ALWAYS_LISTED_KINDS = {"Node", "Namespace", "Pod"}


def write_starting_files(task: Task, instance: TaskInstance, cluster: Cluster) -> list[str]:
    """Write a task's files to the cluster's workspace, and return the paths of those to show in the editor."""
    if instance.config.get("files"):
        _copy_build_context(cluster.control.image_builder.context.all_files, cluster.workspace)
    files = dict(instance.files)
    for part in task.parts:
        starter = instance.starter.get(part.name, "")
        # Commands are typed in the terminal, so a script is offered only if there is one to repair.
        if part.file_name and not (part.kind == "shell" and is_empty(starter)):
            files[part.file_name] = starter
    for path, text in files.items():
        cluster.workspace.makedirs(cluster.workspace.parent(path))
        cluster.workspace.write_text(path, text)
    return list(files)


def _copy_build_context(directory: Directory, workspace: Workspace, folder: str = "/") -> None:
    workspace.makedirs(folder)
    for name, node in directory.entries.items():
        if isinstance(node, Directory):
            _copy_build_context(node, workspace, f"{folder}{name}/")
        elif isinstance(node, File):
            workspace.write_text(folder + name, node.content or "")


def _starters(task: Task, instance: TaskInstance) -> list[str]:
    if task.kind != "repair":
        return []
    starters = [instance.starter.get(part.name, "") for part in task.parts if part.kind == "manifest"]
    return [starter for starter in starters if starter.strip()]


def opening_commands(task: Task, instance: TaskInstance, cluster: Cluster) -> Iterator[str]:
    """Yield commands that apply the manifests to repair and list the relevant objects.

    Run each on *cluster* before taking the next, because the later commands depend on which objects exist.
    """
    if instance.opening is not None or task.kind in ("exam", "predict"):
        yield from instance.opening or ()
        return
    if instance.config.get("raft"):
        yield "raft status"
        return
    if "kube-apiserver" not in instance.config.get("components", ("kube-apiserver",)):
        yield "etcdctl endpoint status --cluster -w table"
        return
    for part in task.parts:
        if instance.starter.get(part.name) in _starters(task, instance):
            yield f"kubectl apply -f {part.file_name}"
    requests = _requests(instance)
    commands = list(_rbac_commands(cluster) if requests else _node_commands(instance, cluster))
    kinds = [] if requests else _kinds(task, instance)
    if cluster.list("pods", namespace=None) or not (requests or kinds):
        commands.append("get pods -A")
    elif kinds:
        commands.append(f"get {','.join(kinds)} -A")
    commands += map(_can_i_command, requests[:1])
    yield from (f"kubectl {command}" for command in commands)


def _node_commands(instance: TaskInstance, cluster: Cluster) -> Iterator[str]:
    """Yield commands that list the nodes with the exercise's labels and taints."""
    found = instance.config.get("nodes", ())
    nodes = [node for node in found if isinstance(node, dict)] if isinstance(found, list) else []
    labels = sorted({key for node in nodes for key in node.get("labels", {})})
    if cluster.list("nodes"):
        yield f"get nodes{' -L ' + ','.join(labels) if labels else ''}"
    if any(node.get("taints") for node in nodes):
        yield "get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints"


def _kinds(task: Task, instance: TaskInstance) -> list[str]:
    """Return the lowercase kinds of the objects that the exercise creates."""
    documents = [document for text in _starters(task, instance) for document in read_documents(text)]
    objects = [*(item.value for item in instance.given), *(obj for item in documents for obj in items_of(item.value))]
    return list(dict.fromkeys(obj["kind"].lower() for obj in objects if obj["kind"] not in _ALWAYS_LISTED_KINDS))


# permissions


def _rbac_commands(cluster: Cluster) -> Iterator[str]:
    """Yield commands that list the namespaces and the exercise's roles and bindings."""
    yield "get namespaces"
    if cluster.kubectl(_LIST_RBAC_COMMAND).stdout:
        yield _LIST_RBAC_COMMAND


def _requests(instance: TaskInstance) -> list[Mapping[str, Any]]:
    """Return the requests that the checks test, as `can_i` arguments, with allowed requests first."""
    requested = [only_item(item.value) for goal in instance.goals for item in goal.expect]
    found = [argument for name, argument in requested if name == "can_i" and "resource" in argument]
    found += [
        _to_can_i_argument(argument) for name, argument in requested if name == "can_request" and "user" in argument
    ]
    grants = (argument[key] for name, argument in requested if name == "permissions" for key in argument)
    found += [_first_request(entry) for entries in grants for entry in entries if entry.get("rules")]
    return sorted(found, key=lambda argument: not argument["allowed"])


def _first_request(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return the first request that an entry of a `permissions` expectation allows."""
    subject, rule = parse_subject(entry["subject"]), entry["rules"][0]
    return {
        "user": subject.user.name or "kim",
        "groups": [subject.name] if subject.kind == GROUP else [],
        "verb": rule["verbs"][0],
        "resource": rule.get("resources", rule.get("nonResourceURLs"))[0],
        "namespace": entry.get("namespaces", [""])[0],
        "allowed": False,
    }


def _to_can_i_argument(argument: Mapping[str, Any]) -> dict[str, Any]:
    info = Request(argument["method"], *read_url(argument["url"])).info
    return {**argument, "verb": info.verb, "resource": info.resource, "name": info.name, "namespace": info.namespace}


def _can_i_command(argument: Mapping[str, Any]) -> str:
    what = argument["resource"]
    if argument.get("name", "any") not in ("", "any"):
        what += f"/{argument['name']}"
    options = [f"--subresource={argument['subresource']}"] if argument.get("subresource") else []
    options += [f"-n {argument['namespace']}"] if argument.get("namespace") else ["-A"]
    options += [f"--as={argument['user']}", *(f"--as-group={group}" for group in argument.get("groups", ()))]
    return f"auth can-i {argument['verb']} {what} {' '.join(options)}"
