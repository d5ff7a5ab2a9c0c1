"""What the next Pod of a workload gets, according to the code of the kubelet and the scheduler."""

import shlex
from collections.abc import Collection

from k8scourse.checking.effects.commands import Unrunnable
from k8scourse.checking.effects.design import Design, source_of
from k8scourse.checking.effects.model import Aspect, Effects, Subject, field_effects
from k8scourse.checking.effects.mounts import mount_effects
from k8scourse.checking.effects.notation import pod_constraints
from k8scourse.checking.objects import PROBES, as_manifest, pod_spec_path
from k8scourse.kube.component_helpers.node_affinity import preferred_score, preferred_terms, required_node_affinity
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.component_helpers.tolerations import (
    find_untolerated_taint,
    matching_tolerations,
    min_toleration_seconds,
)
from k8scourse.kube.images.reference import short_name
from k8scourse.kube.kubelet.environment import variables_at_start
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.mounted_programs import comes_from_volume
from k8scourse.kube.kubelet.probe_actions import resolve_port
from k8scourse.kube.kubelet.runtime import ContainerRuntime, PodRuntime, Target
from k8scourse.kube.kubelet.users import security_context
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.endpoints import pod_endpoint
from k8scourse.kube.networking.policies.policy_index import index_policies
from k8scourse.kube.networking.policies.rules import DIRECTIONS

CONTAINER_LISTS = ("initContainers", "containers")

_OTHER_TAINTS = [{"key": "any other key", "effect": effect} for effect in ("NoSchedule", "NoExecute")]
_PROBE_TYPES = ("httpGet", "grpc", "exec", "tcpSocket")
_CONSTRAINTS = ("affinity.podAffinity", "affinity.podAntiAffinity", "topologySpreadConstraints")
_EXPLAINED_POD_FIELDS = (
    *(*CONTAINER_LISTS, "ephemeralContainers", "volumes", "securityContext", "enableServiceLinks"),
    *(
        "nodeSelector",
        "nodeName",
        "affinity",
        "tolerations",
        "priority",
        "priorityClassName",
        "preemptionPolicy",
        *_CONSTRAINTS,
    ),
    *("serviceAccount", "serviceAccountName", "automountServiceAccountToken", "imagePullSecrets"),
)
_EXPLAINED_CONTAINER_FIELDS = (
    *("name", "image", "imagePullPolicy", "command", "args", "env", "envFrom", "volumeMounts", "ports"),
    *("resources", "securityContext", *PROBES),
)
"""The fields that an effect accounts for, or whose only effect is that the Pod starts. Any other is a setting."""


def next_pod(workload: Object) -> Object:
    """Return the Pod that a workload would create now, under the workload's name and before admission."""
    template = as_manifest(workload) if workload["kind"] == "Pod" else get_path(workload, pod_spec_path(workload)[:-1])
    metadata = {key: workload["metadata"][key] for key in ("name", "namespace")}
    metadata["labels"] = get_path(template, "metadata.labels") or {}
    # The addresses of Services differ from cluster to cluster.
    spec = {"serviceAccountName": "default", **template["spec"], "enableServiceLinks": False}
    return {"kind": "Pod", "metadata": metadata, "spec": spec}


def pod_effects(design: Design, workload: Object) -> Effects:
    """Return where the Pods of a workload can run, and what each of their containers gets."""
    pod = next_pod(workload)
    effects = _placement(design, pod) | _access(design, pod)
    effects |= {Subject(Aspect.LABEL, key): value for key, value in pod["metadata"]["labels"].items()}
    for place in CONTAINER_LISTS:
        for container in pod["spec"].get(place, ()):
            target = pod, container, PodRuntime("", "", 0), ContainerRuntime()
            effects |= _process(design, target) | mount_effects(design, workload, target)
            effects |= _probes(container) | _container_settings(pod, container)
    return effects | field_effects(Aspect.SETTING, without(pod["spec"], _EXPLAINED_POD_FIELDS))


def without(fields: Object, names: Collection[str]) -> Object:
    """Return the fields that do not have one of the *names*."""
    return {name: value for name, value in fields.items() if name not in names}


def _placement(design: Design, pod: Object) -> Effects:
    spec = pod["spec"]
    tolerations = spec.get("tolerations", ())
    taints = list(_OTHER_TAINTS)
    scores = {}
    effects: Effects = {}
    for node in design.start.view.informers.list("nodes"):
        name = node["metadata"]["name"]
        own_taints = node["spec"].get("taints", ())
        taints += own_taints
        is_selected = spec.get("nodeName", name) == name and required_node_affinity(pod).matches(node)
        if is_selected and not find_untolerated_taint(own_taints, tolerations) and not _is_evicted(node, pod):
            scores[name] = preferred_score(preferred_terms(pod), node)
    tolerated = [taint for taint in taints if matching_tolerations([taint], tolerations)]
    effects[Subject(Aspect.TAINTS)] = frozenset(map(taint_text, tolerated))
    effects[Subject(Aspect.NODES)] = frozenset(scores)
    if len(set(scores.values())) > 1:
        preferred = frozenset(name for name, score in scores.items() if score == max(scores.values()))
        effects[Subject(Aspect.SCHEDULING, "preferred nodes")] = preferred
    if name := spec.get("priorityClassName"):
        priority_class = design.informers.get("priorityclasses.scheduling.k8s.io", name) or {}
        effects[Subject(Aspect.PRIORITY)] = priority_class.get("value", 0)
    for path in _CONSTRAINTS:
        if terms := pod_constraints(spec, path):
            effects[Subject(Aspect.SCHEDULING, path)] = terms
    return effects


def _is_evicted(node: Object, pod: Object) -> bool:
    """Return whether a Pod tolerates a NoExecute taint of a node only for a while."""
    evicting = [taint for taint in node["spec"].get("taints", ()) if taint["effect"] == "NoExecute"]
    matching = matching_tolerations(evicting, pod["spec"].get("tolerations", ()))
    return bool(evicting) and min_toleration_seconds(matching or ()) is not None


def _access(design: Design, pod: Object) -> Effects:
    spec = pod["spec"]
    namespace = pod["metadata"]["namespace"]
    effects: Effects = {Subject(Aspect.ACCOUNT): spec["serviceAccountName"]}
    account = design.informers.get("serviceaccounts", spec["serviceAccountName"], namespace) or {}
    if not spec.get("automountServiceAccountToken", account.get("automountServiceAccountToken", True)):
        effects[Subject(Aspect.PROTECTION, "having no API token")] = True
    policies = index_policies(design.informers.list("networkpolicies.networking.k8s.io", namespace))
    for direction in DIRECTIONS:
        if policies.policies_for(pod_endpoint(pod, None), direction):
            effects[Subject(Aspect.PROTECTION, f"a NetworkPolicy for {direction}")] = True
    return effects


def _process(design: Design, target: Target) -> Effects:
    pod, container, runtime, state = target
    name = container["name"]
    values = variables_at_start(*target, design.informers)
    processes = design.cluster.view.component(Kubelet).tools.processes
    started = pod, without(container, ["volumeMounts"]), runtime, ContainerRuntime(variables=values)
    command = processes.argv(*started)
    # The volumes of a Pod that does not exist cannot be searched.
    is_missing = not comes_from_volume(container, command[:1]) and processes.missing_program(*started, command)
    effects: Effects = {
        Subject(Aspect.IMAGE, container=name): short_name(container["image"]).removesuffix(":latest"),
        Subject(Aspect.COMMAND, container=name): (Unrunnable if is_missing else str)(shlex.join(command)),
    }
    in_every_container = variables_at_start(pod, {}, runtime, state, design.informers)
    for variable, mark in variables_at_start(*target, design.marked).items():
        if values[variable] != in_every_container.get(variable):
            effects[Subject(Aspect.VARIABLE_SOURCE, variable, name)] = source_of(mark)
            effects[Subject(Aspect.VARIABLE, variable, name)] = values[variable]
    return effects


def _probes(container: Object) -> Effects:
    name = container["name"]
    effects: Effects = {}
    for field in PROBES:
        if (probe := container.get(field)) is None:
            continue
        kind = next(kind for kind in _PROBE_TYPES if kind in probe)
        action = probe[kind]
        period = max(probe["periodSeconds"], probe["timeoutSeconds"])
        seconds = probe.get("initialDelaySeconds", 0) + period * probe["failureThreshold"]
        effects[Subject(Aspect.PROBE, field, name)] = kind
        effects[Subject(Aspect.PROBE_TIME, field, name)] = seconds
        details = {**without(probe, _PROBE_TYPES), **action, "port": resolve_port(action.get("port"), container)}
        effects |= field_effects(Aspect.DETAIL, {field: details}, name)
        effects |= field_effects(Aspect.SETTING, {field: {"host": action.get("host")}}, name)
    return effects


def _container_settings(pod: Object, container: Object) -> Effects:
    name = container["name"]
    limits = get_path(container, "resources.limits") or {}
    requests = {**limits, **(get_path(container, "resources.requests") or {})}
    effects = field_effects(Aspect.RESOURCE, {"limits": limits, "requests": requests}, name)
    security = security_context(pod, container)
    protections = {
        "a read-only root filesystem": security.pop("readOnlyRootFilesystem", False),
        "`runAsNonRoot`": security.pop("runAsNonRoot", False),
        "refusing privilege escalation": not security.pop("allowPrivilegeEscalation", True),
        "being unprivileged": not security.pop("privileged", False),
        "a seccomp profile": security.pop("seccompProfile", {}).get("type", "Unconfined") != "Unconfined",
    }
    capabilities = security["capabilities"] = dict(security.get("capabilities", {}))
    protections |= {f"dropping the capability `{dropped}`": True for dropped in capabilities.pop("drop", ())}
    effects |= {Subject(Aspect.PROTECTION, text, name): True for text, is_on in protections.items() if is_on}
    settings = {**without(container, _EXPLAINED_CONTAINER_FIELDS), "securityContext": security}
    return effects | field_effects(Aspect.SETTING, settings, name)
