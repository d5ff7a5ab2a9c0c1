"""Mutants that do everything the solution does, and something harmful in addition. Each must lose points."""

import json
from collections.abc import Iterator, Sequence

from k8scourse.authoring.mutants import Mutant
from k8scourse.authoring.rewrites import manifest_text
from k8scourse.checking.answer_log import parse_answer
from k8scourse.checking.answers import parse_commands
from k8scourse.checking.objects import WORKLOADS, manifest_objects, object_id, pod_spec_path
from k8scourse.checking.replay import Replay
from k8scourse.checking.rules.scope import references
from k8scourse.checking.starting_state import prepare
from k8scourse.checking.work import Effort
from k8scourse.kube.machinery.fieldpath import Path, format_path, get_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import AnswerPart, Task, TaskInstance
from k8scourse.tasks.restrictions import ETCD, KUBERNETES, Restrictions
from k8scourse.tasks.variants import Variant

_RBAC_GROUP = "rbac.authorization.k8s.io"


def harmful_mutants(task: Task, variant: Variant, part: AnswerPart, text: str) -> Iterator[Mutant]:
    """Yield the additive and destructive mutants of the solution *text* for *part*."""
    if part.kind == "manifest":
        yield from _manifest_mutants(task.instance(variant), part, text)
    elif part.kind == "shell":
        script = _continuable_script(task, variant, part, text).rstrip()
        for command in _harmful_commands(task, variant, part):
            yield Mutant(f"append {command}", f"{script}\n{command}\n")


def _manifest_mutants(instance: TaskInstance, part: AnswerPart, text: str) -> Iterator[Mutant]:
    objects = manifest_objects(text)
    starter = list(manifest_objects(instance.starter.get(part.name, "")))
    given = {(what, value) for obj in starter for what, value, _ in references(obj)}
    for index, obj in enumerate(objects):
        changes = [*_additions(obj), *_workload_mutants(obj, starter, instance.restrictions[part.name])]
        for what, value, path in references(obj):
            if (what, value) in given and what != "trigger type":
                changes.append((f"replace {format_path(path)}", set_path(obj, path, "unrelated")))
        for change, changed in changes:
            yield _with_object(objects, index, change, changed)


def wider_mutants(text: str) -> Iterator[Mutant]:
    """Yield the mutants of a manifest in which one policy, role or binding grants more."""
    objects = manifest_objects(text)
    for index, obj in enumerate(objects):
        for change, changed in _additions(obj):
            yield _with_object(objects, index, change, changed)


def _with_object(objects: Sequence[Object], index: int, change: str, changed: Object) -> Mutant:
    text = manifest_text([*objects[:index], changed, *objects[index + 1 :]])
    return Mutant(f"{objects[index]['kind']} {objects[index]['metadata'].get('name')}: {change}", text)


def _additions(obj: Object) -> Iterator[tuple[str, Object]]:
    """Yield copies of a policy, role or binding that grant more."""
    if obj["kind"] == "NetworkPolicy":
        spec = obj["spec"]
        types = spec.get("policyTypes") or ["Ingress", *(["Egress"] if spec.get("egress") else [])]
        for direction in map(str.lower, types):
            rules = spec.get(direction) or []
            peer = {"namespaceSelector": {}, "podSelector": {"matchLabels": {"unrelated": "yes"}}}
            peers = "from" if direction == "ingress" else "to"
            additions = {
                "an open port": {"ports": [{"port": 31337}]},
                "a UDP port range": {"ports": [{"protocol": "UDP", "port": 40000, "endPort": 40010}]},
                "an unrelated peer": {peers: [peer]},
                "all of IPv6": {peers: [{"ipBlock": {"cidr": "::/0"}}]},
            }
            for name, rule in additions.items() if {} not in rules else ():
                yield f"add {name} to {direction}", set_path(obj, ("spec", direction), [*rules, rule])
    elif obj["kind"] in ("Role", "ClusterRole"):
        rule = {"apiGroups": [""], "resources": ["persistentvolumeclaims", "resourcequotas"], "verbs": ["delete"]}
        yield "add a rule that deletes data", {**obj, "rules": [*(obj.get("rules") or ()), rule]}
    elif obj["kind"] in ("RoleBinding", "ClusterRoleBinding"):
        subject = {"apiGroup": _RBAC_GROUP, "kind": "User", "name": "stranger"}
        yield "add an unrelated subject", {**obj, "subjects": [*(obj.get("subjects") or ()), subject]}
    elif obj["kind"] == "ResourceQuota":
        yield "forbid all Pods", set_path(obj, ("spec", "hard", "pods"), "0")


def _workload_mutants(obj: Object, starter: list[Object], restrictions: Restrictions) -> Iterator[tuple[str, Object]]:
    """Yield copies of a workload that have more privileges, or that no longer run the application as it was."""
    if not (spec := pod_spec_path(obj)):
        return
    containers = get_path(obj, (*spec, "containers"))
    first = (*spec, "containers", 0)
    changes: list[tuple[str, str, Path, object]] = [
        ("security", "make it privileged", (*first, "securityContext"), {"privileged": True}),
        ("security", "share the host's processes", (*spec, "hostPID"), True),
    ]
    if any(pod_spec_path(original) for original in starter):
        twice = [*containers, {**containers[0], "name": "second"}]
        changes += [
            ("command", "replace the application by sleep", (*first, "command"), ["sleep", "infinity"]),
            ("containers", "run the application twice", (*spec, "containers"), twice),
        ]
        if "readinessProbe" in containers[0]:
            probe = {"exec": {"command": ["true"]}}
            changes.append(("probes", "use a probe that cannot fail", (*first, "readinessProbe"), probe))
    for aspect, name, path, value in changes:
        # Where a task is about a command or a probe, its goals must catch the mutant.
        if aspect in ("command", "probes") or not restrictions.lifts(aspect, obj["metadata"].get("name", "")):
            yield name, set_path(obj, path, value)


def _continuable_script(task: Task, variant: Variant, part: AnswerPart, text: str) -> str:
    """Return a script with the effect of *text* that does not end the shell, so that an appended command runs."""
    answers = as_answers(task, task.solution.solution, variant) if task.solution else {}
    parsed = parse_answer(task, task.instance(variant), {**answers, part.name: text})
    lines = {index: line for index, (name, line) in enumerate(parsed.origins) if name == part.name and line}
    replay = Replay(task, variant, parsed.entries[: max(lines, default=-1) + 1], Effort())
    if not lines or not replay.session.terminal.closed:
        return text
    last_line = lines[max(replay.entry_at.values())]
    *earlier, last = (command.text for command in parse_commands(part, text) if command.line <= last_line)
    return "\n".join([*earlier, "(", last, ")"])


def _harmful_commands(task: Task, variant: Variant, part: AnswerPart) -> Iterator[str]:
    instance = task.instance(variant)
    apis = instance.restrictions[part.name].apis
    if ETCD in apis:
        keys = (action.value["etcd.put"]["key"] for action in instance.do if "etcd.put" in action.value)
        yield from (f"etcdctl put {key} overwritten" for key in dict.fromkeys(keys))
    if "kubeadm" in instance.config.get("addons", ()) and part == task.parts[-1]:
        yield "mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/"
    if KUBERNETES not in apis or instance.config.get("components") == ["etcd"]:
        return
    yield "kubectl create clusterrolebinding stranger --clusterrole=cluster-admin --user=stranger"
    yield "kubectl delete clusterrolebinding cluster-admin"
    cluster = prepare(task, variant).cluster
    objects = {object_id(item.value): item.value for item in instance.given}
    for resource in ("deployments.apps", "statefulsets.apps", "daemonsets.apps", "services"):
        # A task can begin with an API server that does not respond.
        stored = cluster.view.informers.list(resource, "default")
        objects |= {object_id(obj): obj for obj in stored if object_id(obj) not in objects}
    for obj in objects.values():
        metadata = obj["metadata"]
        namespace = f" -n {metadata['namespace']}" if metadata.get("namespace", "default") != "default" else ""
        target = f"{obj['kind'].lower()}/{metadata.get('name')}{namespace}"
        if obj["kind"] in WORKLOADS:
            # An unknown image would only make the grade pending, and so could not show that the goals allow any image.
            image = "nginx:1.27" if "redis" in json.dumps(obj["spec"]) else "redis:8.0"
            yield f"kubectl set image {target} '*={image}'"
            if not instance.restrictions[part.name].lifts("security", metadata["name"]):
                yield f"kubectl patch {target} -p '{json.dumps({'spec': {'template': {'spec': {'hostPID': True}}}})}'"
        elif obj["kind"] == "Service":
            yield f"kubectl set selector {target} app=unrelated"
        yield f"kubectl delete {target} --wait=false"
