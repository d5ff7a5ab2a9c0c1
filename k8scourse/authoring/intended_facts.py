"""Tells the effects that a solution intends from its defaults, and from the choices that are the learner's."""

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cached_property
from typing import Any

from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.facts import Fact, Facts, facts_of, is_same_fact, metadata_facts
from k8scourse.checking.effects.model import AUTOSCALED, CLAIM
from k8scourse.checking.objects import PROBES, is_default, pod_spec
from k8scourse.errors import K8sCourseError
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.component_helpers.tolerations import tolerates
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.machinery.fieldpath import (
    MISSING,
    Path,
    all_fields,
    format_path,
    get_path,
    parse_path,
    remove_path,
    set_path,
)
from k8scourse.kube.machinery.objects import Object

_APPLIED = ("metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration")
_ASSIGNED = re.compile(
    r"spec\.(clusterIPs?|ipFamil\w+|nodeName|volumeName|claimRef|finalizers|priority|preemptionPolicy)\b.*"
    r"|.*\.(nodePort|healthCheckNodePort|serviceAccount)|.*(job-name|controller-uid|metadata\.name'|generation').*"
    r"|.*\b(kubectl|deployment|cronjob|pv|volume)\.(beta\.)?kubernetes\.io/.*"
    r"|.*kubernetes\.io/(limit-ranger|service-account\.uid).*"
)
"""Fields that the cluster or kubectl sets, unless the manifest does."""
_BOILERPLATE = re.compile(r".*\.(dnsPolicy|restartPolicy|schedulerName|terminationMessage\w+|scheme|sessionAffinity)")
"""Generated manifests spell out the defaults of these."""
_IDENTITY = re.compile(r"apiVersion|kind|status\b.*|metadata\.(?!labels|annotations).*|(binaryD|d)ata\b.*")
_NAME = r".*(ontainers|volumes|volumeMounts|ports)\[\d+\]\.name"
_WIRING = re.compile(rf"{_NAME}|spec\.selector\b.*|spec\.jobTemplate\.metadata\.name")
"""Names that only connect the parts of a design."""
_PLACE = re.compile(rf"{_NAME}|.*\.(mountPath|claimName)|spec\.ports\[\d+\]\.(port|protocol)")
"""Changing one of these also moves the defaults beside it."""
_ONLY_IF_CHOSEN = ("setting", "protection", "capacity")
_DEFINING = re.compile(r"spec\.(type|minReplicas)|\w+Probe\.(path|port)|(/.*: )?storageClassName")
"""Settings that are tested even if they have their default value."""
_GENERATED_SECRETS = ("kubernetes.io/tls", "kubernetes.io/service-account-token")
_NAMING_LABELS = ("app", "run", "name", "k8s-app", "app.kubernetes.io/name")
_NODE_TAINTS = "node.kubernetes.io/"
_SELECTING = ("networkpolicies.networking.k8s.io", "poddisruptionbudgets.policy")


class Intent:
    """What a solution makes one object do.

    Args:
        obj: The object after the solution.
        old: The object in the starting state, if it existed.
        before: The starting state.
        after: The state after the solution.
        solution: Its text, which tells a chosen value from a default or an assigned one.
        versions: The object after each of the solution's writes.
    """

    def __init__(
        self, obj: Object, old: Object | None, before: Design, after: Design, solution: str, versions: Sequence[Object]
    ) -> None:
        self.obj = obj
        self.old = old
        self._after = after
        self._versions = versions
        self._solution = solution
        self._taints = list(_named_taints(obj, after.informers.list("nodes")))
        self.all_facts = facts_of(after, obj, self._taints)
        self.old_facts = facts_of(before, old, self._taints) if old else {}

    @cached_property
    def facts(self) -> Facts:
        """The facts that goals should state. One that the solution removes is None."""
        changed = {}
        for fact in self.all_facts | self.old_facts:
            value = self.all_facts.get(fact)
            if not is_same_fact(fact, value, self.old_facts.get(fact)) and self._is_intended(fact, value):
                changed[fact] = self._required(fact, value)
        changed |= dict.fromkeys(self._withdrawn_metadata())
        if any(fact.aspect != "container_ports" for fact in changed) and not self._asks_for_ports():
            changed = {fact: value for fact, value in changed.items() if fact.aspect != "container_ports"}
        if not changed:
            return {}
        # The rules let a learner rewrite a changed object, so its goal has to say what must still work.
        rewritten = {_group(fact) for fact in changed if fact in self.old_facts}
        kept = {}
        for fact, value in self.all_facts.items():
            is_at_risk = fact.aspect in ("backends", "port", "route", "data", "enabled") or _group(fact) in rewritten
            if is_at_risk and self._is_intended(fact, value):
                kept[fact] = value
        if self._avoids_taints():
            changed[Fact("taints")] = None
        return kept | changed

    def starting_facts(self) -> Facts:
        """Return the values that the changed `facts` have at the start."""
        old = {fact: self.old_facts.get(fact) for fact in self.facts if self.old}
        changed = {
            fact: value for fact, value in old.items() if not is_same_fact(fact, self.all_facts.get(fact), value)
        }
        # A new container shows in the number of containers.
        given = {fact.container for fact in self.old_facts}
        return {fact: value for fact, value in changed.items() if fact.container in given}

    def is_unmentioned_default(self, fact: Fact) -> bool:
        """Return whether a fact of a new object is only what the cluster does unless it is told otherwise."""
        if self.old:
            return False
        if fact.aspect == "enabled":
            return self.all_facts.get(fact) is True
        is_chosen = any(fact in facts for facts in self._influence.values())
        return fact.aspect == "setting" and bool(_DEFINING.fullmatch(fact.name)) and not is_chosen

    def backends_of(self, service: str) -> list[str]:
        """Return the workloads behind a Service in the object's namespace."""
        obj = self._after.informers.get("services", service, self.obj["metadata"]["namespace"])
        return facts_of(self._after, obj).get(Fact("backends"), []) if obj else []

    def untested_fields(self) -> list[str]:
        """Return the fields that the solution sets, and on which none of the `facts` depends."""
        paths = [format_path(path) for path, facts in self._influence.items() if facts.isdisjoint(self.facts)]
        return [path for path in paths if not _WIRING.fullmatch(path)]

    def _withdrawn_metadata(self) -> Iterator[Fact]:
        """Yield the labels and annotations that the solution sets and then removes."""
        for version in self._versions:
            yield from (fact for fact in metadata_facts(version) if fact not in self.all_facts)

    def _asks_for_ports(self) -> bool:
        """Return whether a declared port is the point, although it has no effect: it is typed, and serves nothing."""
        services = self._after.informers.list("services", self.obj["metadata"].get("namespace", ""))
        return bool(re.search(r"\s--port\b", self._solution)) and not any("selector" in one["spec"] for one in services)

    def _avoids_taints(self) -> bool:
        """Return whether a new workload stays away from the nodes that the lab has tainted."""
        if self.old or not pod_spec(self.obj) or Fact("taints") in self.all_facts:
            return False
        taints = [taint for node in self._after.informers.list("nodes") for taint in node["spec"].get("taints", ())]
        return any("kubernetes.io/" not in taint["key"] for taint in taints)

    def _required(self, fact: Fact, value: Any) -> Any:
        """Return the value to state, which leaves out what the starting state would already satisfy."""
        if fact.aspect == "image" and value == repository(self.old_facts.get(fact, "")):
            return f"{value}:latest"
        return self._passing_images() if fact.aspect == "earlier_images" else value

    def _passing_images(self) -> list[str]:
        """Return the images that the solution rolls out and then replaces."""
        given = [image for fact, image in self.old_facts.items() if fact.aspect == "image"]
        given += self.old_facts.get(Fact("earlier_images"), ())
        return [image for image in self.all_facts.get(Fact("earlier_images"), ()) if image not in given]

    def _needs_to_write(self, fact: Fact) -> bool:
        """Return False for a container that may only be the reader of a shared volume."""
        if fact._replace(aspect="shared_with") not in self.all_facts:
            return True
        command = self.all_facts[Fact("command", container=fact.container)]
        return bool(re.search(rf">\s*{re.escape(fact.name)}/", command))

    def _is_intended(self, fact: Fact, value: Any) -> bool:
        is_chosen = any(fact in facts for facts in self._influence.values())
        if fact.container and Fact("image", container=fact.container) not in self.all_facts:
            return False  # The container was renamed or removed.
        match fact.aspect:
            case "setting":
                return self._is_intended_setting(fact, value, is_chosen)
            case "label":
                return (fact in self.old_facts or is_chosen) and self._is_intended_label(fact.name, value)
            case "own_label" | "annotation":
                return self._is_intended_metadata(fact, is_chosen)
            case "capacity" if self._is_said_elsewhere(fact):
                return False
            case "protection" if "NetworkPolicy" in fact.name and not self.old:
                return False  # The goal about connections tests it.
            case "protection" | "capacity":
                return is_chosen or value is None
            case "resource":
                return fact in self.old_facts or self._is_written_resource(fact)
            case "writable":
                return bool(value) and self._needs_to_write(fact)
            case "earlier_images":
                return bool(self._passing_images())
        return self._is_informative(fact, value)

    def _is_informative(self, fact: Fact, value: Any) -> bool:
        """Return whether a fact is neither obvious, nor said by another one, nor different for each learner."""
        match fact.aspect:
            case "selector" | "target_port":
                return Fact("backends") not in self.all_facts
            case "containers" | "listed_in":
                return self.all_facts[Fact("containers")] > 1 or self.old_facts.get(fact, value) != value
            case "account":
                return value != "default" or self.old is not None
            case "variable_source":
                return value != "Pod"
            case "enabled":
                return bool(value) or (value is False and fact.name != "restarts")
            case "variable" | "container_ports" | "init_order":
                return value is not None
            case "file":
                return False  # The goal about its source has the text.
            case "data":
                return self.obj.get("type") not in _GENERATED_SECRETS
            case "completed":
                return False  # It gets a goal of its own.
            case "only_in_secret" | "drained" | "node_count":
                return bool(value)
        return True

    def _is_written_resource(self, fact: Fact) -> bool:
        """Return False for a request that the solution leaves to its limit. An answer may request less."""
        field = parse_path(fact.name)[0]
        return any(field in path and fact in facts for path, facts in self._influence.items())

    def _is_intended_metadata(self, fact: Fact, is_chosen: bool) -> bool:
        if self.obj["kind"] == "Ingress":
            return False  # Its annotations are among its settings.
        if fact.name == "kubernetes.io/change-cause" and fact.name not in self._solution:
            return False  # `--record` has copied the command line, which has many spellings.
        is_topic = self.old is not None or fact.aspect == "annotation" or self.obj["kind"] == "Namespace"
        is_removed = fact not in self.all_facts and not _ASSIGNED.fullmatch(fact.name)
        return is_topic and (is_chosen or is_removed)

    def _is_intended_setting(self, fact: Fact, value: Any, is_chosen: bool) -> bool:
        if fact.name in ("spec.headless", "description") or self._is_said_elsewhere(fact):
            return False  # The fact `cluster_ip` says whether a Service is headless.
        if fact.name == "spec.parallelism" and self.all_facts.get(Fact("setting", "spec.completions"), 1) > 1:
            return True
        if fact.name.endswith(("nodeName", "nodePort", "volumeName")):
            return is_chosen
        if fact == Fact("setting", "restartPolicy") and get_path(self.obj, "status.phase") == "Running":
            return self.old is not None  # `kubectl run --restart=Never` is a habit.
        if fact == Fact("setting", "restartPolicy") and "restart" not in self._solution:
            return False  # `kubectl create` has picked it.
        if value is None and (fact.name.startswith("/") or fact.name.partition(".")[0] in (*PROBES, "strategy")):
            return False  # It has gone with its mount, its probe or its type of strategy.
        if self._is_filled_in(fact, value):
            return False
        return is_chosen or fact in self.old_facts or bool(_DEFINING.fullmatch(fact.name))

    def _is_filled_in(self, fact: Fact, value: Any) -> bool:
        """Return whether the cluster has chosen a setting of an autoscaler, of its workload, or of a Job."""
        if fact.name.startswith("spec.behavior."):
            return re.findall(r"[A-Za-z]+", fact.name)[3] not in self._solution
        return value == AUTOSCALED or (fact.name == "spec.completions" and value == 1 and not self.old)

    def _is_said_elsewhere(self, fact: Fact) -> bool:
        """Return whether a fact repeats a setting of a mounted claim, or the nodes of a PersistentVolume."""
        if fact.name.startswith("spec.nodeAffinity"):
            return Fact("scheduling", "nodes") in self.all_facts
        volume = self.all_facts.get(Fact("volume", fact.name.partition(": ")[0], fact.container), "")
        return volume.startswith(CLAIM)

    def _is_intended_label(self, key: str, value: str) -> bool:
        """Return whether a Pod's label does more than connect it to its controller and its Services."""
        informers = self._after.informers
        selecting = [obj["spec"] for resource in _SELECTING for obj in informers.list(resource)]
        for pod in informers.list("pods"):
            selecting += [pod["spec"].get("affinity"), pod["spec"].get("topologySpreadConstraints")]
        if any(key in (path[-1], content) for path, content in all_fields(selecting)):
            return True
        if value == self.obj["metadata"]["name"] and key == "run":
            return False  # `kubectl run` has added it.
        if self.old:
            # Beside another change, a template's label usually only marks the new version.
            return self.obj["kind"] == "Pod" or pod_spec(self.old) == pod_spec(self.obj)
        if key not in _NAMING_LABELS:
            return True
        selectors = [service["spec"].get("selector") for service in informers.list("services")]
        selectors.append(get_path(self.obj, "spec.selector.matchLabels"))
        is_wiring = any(selector and selector.get(key) == value for selector in selectors)
        return not is_wiring and value != self.obj["metadata"]["name"]

    @cached_property
    def _influence(self) -> dict[Path, set[Fact]]:
        """The facts that depend on each field that the solution has chosen, found by changing the field."""
        influence = {}
        for path, value in self._chosen_fields():
            influence[path] = set()
            for other in _other_values(value):
                with suppress(K8sCourseError, ValueError, KeyError):  # The changed object has not been validated.
                    facts = facts_of(self._after, set_path(self.obj, path, other), self._taints)
                    influence[path] |= {fact for fact, known in self.all_facts.items() if facts.get(fact) != known}
            if _PLACE.fullmatch(format_path(path)):
                influence[path] = {fact for fact in influence[path] if fact.aspect not in _ONLY_IF_CHOSEN}
        return influence

    def _chosen_fields(self) -> Iterator[tuple[Path, Any]]:
        written = json.loads(get_path(self.obj, _APPLIED) or "{}")
        for path, value in all_fields(remove_path(self.obj, "metadata.managedFields")):
            text = format_path(path)
            if isinstance(value, dict | list) or value in (None, get_path(self.old, path)) or _IDENTITY.fullmatch(text):
                continue
            is_written = get_path(written, path) is not MISSING and not _BOILERPLATE.fullmatch(text)
            is_typed = self._is_typed(path, value, has_manifest=bool(written))
            is_assigned = _ASSIGNED.fullmatch(text) or self._is_admitted(path)
            if is_written or is_typed or not (is_assigned or is_default(self._after.cluster, self.obj, path)):
                yield path, value

    def _is_typed(self, path: Path, value: Any, *, has_manifest: bool) -> bool:
        """Return whether the solution spells out a number. Only `kubectl apply` records the fields that it was sent."""
        if path[-1] == "nodePort":
            return str(value) in self._solution
        if has_manifest or not isinstance(value, int) or self._is_admitted(path):
            return False
        return bool(re.search(rf"\b{re.escape(str(path[-1]))}\"?[:= ]+{value}\b", self._solution))

    def _is_admitted(self, path: Path) -> bool:
        """Return whether a field belongs to the token or to a toleration that admission adds to every Pod."""
        for length in range(len(path)):
            entry = get_path(self.obj, path[:length])
            if str(get_path(entry, "name") or get_path(entry, "key")).startswith(("kube-api-access", _NODE_TAINTS)):
                return True
        return False


def _group(fact: Fact) -> Fact:
    """Return what the facts have in common that one general rule protects. A draft may have to lift that rule."""
    if fact.aspect in ("variable", "variable_source", "resource", "volume", "file_source"):
        return Fact(fact.aspect.removesuffix("_source"), container=fact.container)
    if fact.aspect in ("image", "containers"):
        return Fact("image")
    if fact.aspect == "probe" or fact.name.endswith(("Probe.path", "Probe.port", "Probe.command")):
        return Fact("probe", container=fact.container)
    return fact


def _other_values(value: Any) -> list[Any]:
    if isinstance(value, bool):
        return [not value]
    # All other path types have the same effect, and so do all other seccomp profiles.
    return [f"1{value}", "Exact", "Unconfined"] if isinstance(value, str) else [value + 1]


def _named_taints(obj: Object, nodes: Iterable[Object]) -> Iterator[str]:
    """Yield a taint for each toleration that names one, because the nodes of a lab sheet may not be in the start."""
    real = [taint for node in nodes for taint in get_path(node, "spec.taints") or ()]
    for toleration in pod_spec(obj).get("tolerations", ()):
        is_used = any(tolerates(toleration, taint) for taint in real)
        if toleration.get("key") and not toleration["key"].startswith(_NODE_TAINTS) and not is_used:
            yield taint_text({"effect": "NoSchedule", **toleration})
