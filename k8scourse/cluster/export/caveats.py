"""Says where a result of the copy rests on an assumption, or on something that does not act here."""

from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator
from dataclasses import replace
from http import HTTPStatus
from itertools import chain

from k8scourse.cluster.export.copy import IPV6_NOTE, Copy
from k8scourse.cluster.export.coverage import POLICIES, WEBHOOKS, listing
from k8scourse.cluster.export.stand_ins import is_stand_in, merged_needs, pod_spec_of, stand_in
from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS
from k8scourse.kube.apiserver.pod_connections import Log
from k8scourse.kube.apiserver.request import SUPERUSER, SUPERUSER_GROUPS, Request, RequestInfo, Response, declined
from k8scourse.kube.apiserver.writing import parse_body
from k8scourse.kube.client.client import Client
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.kinds.registry import Registry, ResourceInfo, UnknownResourceError
from k8scourse.kube.kubelet.observations import OUTCOME_UNKNOWN, workload_of
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking.objects import INGRESSES
from k8scourse.kube.scheduler.profile import DEFAULT_SCHEDULER
from k8scourse.kube.storage.well_known import CLAIMS, NO_PROVISIONER, STORAGE_PROVISIONERS, VOLUMES
from k8scourse.simulation.journal import Reason

_WORKLOADS = ("Pod", "ReplicaSet", "ReplicationController", "Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob")
_DERIVED = ("ControllerRevision", "EndpointSlice", "Endpoints", "Event")
"""The kinds that controllers make again."""
_MANAGERS = {
    "argocd.argoproj.io/instance": "Argo CD",
    "argocd.argoproj.io/tracking-id": "Argo CD",
    "kustomize.toolkit.fluxcd.io/name": "Flux",
    "helm.toolkit.fluxcd.io/name": "Flux",
    "addonmanager.kubernetes.io/mode": "the addon manager",
}
"""The labels and annotations of programs that put an object back as they want it."""
_OPERATIONS = {"create": "CREATE", "update": "UPDATE", "patch": "UPDATE", "delete": "DELETE"}
_ADMISSION_POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"
_ENDPOINTS = ("endpoints", "endpointslices.discovery.k8s.io")
_CLOUDS = ("aws", "azure", "gce", "digitalocean", "hcloud", "ibm", "linode", "oci", "openstack")
_MAX_OWNERS = 10
"""Ends the walk through owners that form a cycle."""


class Caveats:
    """The notes about a copy in its present state."""

    def __init__(self, copy: Copy, informers: Informers, registry: Registry) -> None:
        self._copy = copy
        self._coverage = copy.coverage
        self._informers = informers
        self._registry = registry

    def serve(self, request: Request, handler: Callable[[Request], Response]) -> Response:
        """Let *handler* serve a client's request, and add the notes about its result.

        A new reference to something unknown is assumed to hold, like those in the export, so it gets a stand-in too.
        """
        info = request.info
        try:
            resource = self._registry.resource(info.group_version, info.resource)
        except UnknownResourceError:
            return handler(request)
        before = self._informers.get(resource.group_resource, info.name, info.namespace if resource.namespaced else "")
        if unknown := self._unknown_name(request, resource):
            return declined(unknown)
        response = handler(request)
        notes = []
        if response.unknown is not None:
            return response
        if info.subresource in ("exec", "attach"):
            notes = self.of_network()
        elif isinstance(response.body, Log):
            response = replace(response, unknown=response.body.unknown)
            notes = self.of_network() if response.body.has_requests and not response.unknown else []
        elif request.method == "GET":
            response = replace(response, unknown=self._unknown_about_read(request, resource, response))
            notes = list(self._of_read(info, resource, response))
            if left_out := self._left_out_of_list(info, resource):
                response = replace(response, left_out=left_out)
                notes.append(f"The list lacks {left_out.name}, which was left out of the copy as invalid.")
        elif response.code == HTTPStatus.NOT_FOUND and info.name:
            response = replace(response, unknown=self._unknown_about_read(request, resource, response))
        elif response.ok:
            has_object = isinstance(response.body, dict) and response.body.get("kind") == resource.kind
            written = response.body if has_object else before
            notes = list(self._of_write(info, resource, written)) if written else []
            if written and info.verb != "delete" and "dryRun" not in request.query:
                notes += self._assume_references(written, handler)
        return replace(response, notes=tuple(notes))

    def of_object(self, obj: Object, pods: list[Object]) -> list[str]:
        """Return what may make the explanation of an object and its *pods* wrong for the real cluster."""
        kind, namespace = obj["kind"], obj["metadata"].get("namespace", "")
        notes = list(self._of_owner(obj))
        if is_stand_in(obj):
            notes.insert(0, f"The {kind} {obj['metadata']['name']} is not in the export. This is a stand-in for it.")
        unknown = None
        if kind in ("Service", "Ingress", "HTTPRoute", "NetworkPolicy"):
            unknown = self._coverage.unknown_in(namespace, POLICIES)
            notes += self.of_network()
        if kind in ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding", "ServiceAccount"):
            unknown = self._coverage.unknown_access(namespace)
        if unknown is not None:
            notes.append(str(unknown))
        notes += self._of_provider(obj)
        for pod in [obj] if kind == "Pod" else pods:
            if not pod["spec"].get("nodeName"):
                notes += chain(self._of_placement(pod), self._of_node_autoscaler())
            elif not self._copy.has(pod):
                notes += chain(self._of_placement(pod), self._of_room())
        return list(dict.fromkeys(notes))

    def unknown_start(self, reasons: Iterable[Reason]) -> Unknown | None:
        """Return why only the real cluster can tell whether a Pod starts, given the *reasons* why it waits."""
        for reason in reasons:
            if reason.code == Code.REPAIR_UNKNOWN:
                return Unknown("changed container", (), reason.subject[1], reason.facts["container"])
            if reason.code == Code.AWAITS_PROVISIONER:
                return Unknown("storage driver", (), reason.subject[1], reason.facts["driver"])
        return None

    def of_left_out(self, namespaces: Container[str]) -> list[str]:
        """Return a note if objects were left out that may react to a change in *namespaces*."""
        names = [str(obj) for obj in self._coverage.left_out if obj.namespace in namespaces or not obj.namespace]
        return [f"The copy has left out {listing(names)}, which it assumes to have no effect."] if names else []

    def of_network(self) -> list[str]:
        """Return what may decide about a connection, apart from NetworkPolicies."""
        notes = []
        if products := self._copy.network_products:
            notes.append(f"The copy does not enforce the policies of {listing(products)}, which may decide otherwise.")
        elif self._copy.has_flannel and self._informers.list(POLICIES):
            notes.append("The real cluster uses Flannel, which enforces no NetworkPolicies by itself. The copy does.")
        if self._copy.has_ipv6_services:
            notes.append(IPV6_NOTE)
        return notes

    def _left_out_of_list(self, info: RequestInfo, resource: ResourceInfo) -> Unknown | None:
        return None if info.name else self._coverage.unknown_object(resource.group_resource, info.namespace)

    def _unknown_name(self, request: Request, resource: ResourceInfo) -> Unknown | None:
        """Return why it is unknown whether the name of a new object is free."""
        is_new = request.info.verb == "create" and not request.info.subresource
        if not is_new or resource.group_resource not in self._coverage.damaged:
            return None
        try:
            name = get_path(parse_body(request.body), "metadata.name")
        except ApiError:
            return None
        return self._coverage.unknown_object(resource.group_resource, request.info.namespace, name) if name else None

    def _unknown_about_read(self, request: Request, resource: ResourceInfo, response: Response) -> Unknown | None:
        """Return why the real cluster may have objects that a response lacks, or why their state is unknown."""
        info, name = request.info, resource.group_resource
        namespace = info.namespace if resource.namespaced else ""
        left_out = self._coverage.unknown_object(name, namespace, info.name)
        if left_out and response.code == HTTPStatus.NOT_FOUND:
            return left_out
        if info.subresource or resource.kind in _DERIVED:
            return None
        if response.ok and self._shows_stand_ins(resource, namespace, info.name):
            return None if self._coverage.is_whole_cluster else Unknown("stand-ins", (name,), namespace)
        if response.ok and info.name:
            return self._unknown_repair(resource, namespace, info.name)
        if not response.ok and response.code != HTTPStatus.NOT_FOUND:
            return None
        # A resource that was defined in the copy has only the objects that were created there.
        if resource.columns and not self._copy.objects.find(DEFINITIONS, name):
            return None
        # A drain lists the Pods of a node in this way.
        if name == "pods" and not namespace and "spec.nodeName=" in request.query.get("fieldSelector", ""):
            return self._coverage.unknown_anywhere(name)
        return None if self._coverage.covers(name, namespace) else self._coverage.unknown_in(namespace, name)

    def _shows_stand_ins(self, resource: ResourceInfo, namespace: str, name: str) -> bool:
        """Return whether the object *name* is a stand-in, or a list has stand-ins in place of exported objects."""
        if name:
            obj = self._informers.get(resource.group_resource, name, namespace)
            # The objects in a namespace prove that it exists.
            return obj is not None and is_stand_in(obj) and resource.kind != "Namespace"
        objects = self._informers.list(resource.group_resource, namespace)
        places = {obj["metadata"].get("namespace", "") for obj in objects if is_stand_in(obj)}
        return not all(self._coverage.knows(resource.group_resource, place) for place in places)

    def _unknown_repair(self, resource: ResourceInfo, namespace: str, name: str) -> Unknown | None:
        """Return why it is unknown whether a Pod or a workload becomes ready."""
        obj = self._informers.get(resource.group_resource, name, namespace)
        if obj is None or pod_spec_of(obj) is None:
            return None
        pods = [obj]
        if obj["kind"] != "Pod":
            pods = [pod for pod in self._informers.list("pods", namespace) if workload_of(pod) == name]
        for pod in pods:
            for status in (
                *pod["status"].get("initContainerStatuses", ()),
                *pod["status"].get("containerStatuses", ()),
            ):
                if get_path(status, "state.waiting.reason") == OUTCOME_UNKNOWN:
                    return Unknown("changed container", namespace=namespace, name=status["name"])
        return None

    def _of_read(self, info: RequestInfo, resource: ResourceInfo, response: Response) -> Iterator[str]:
        namespace = info.namespace if resource.namespaced else ""
        if info.subresource or resource.kind in _DERIVED:
            return
        if (unknown := response.unknown) is not None:
            if unknown.cause == "kinds not exported" and "all" in resource.categories:
                # `kubectl get all` asks for each of these, and gets one note.
                related = [one.group_resource for one in self._registry.category("all")]
                unknown = self._coverage.unknown_in(namespace, *related)
            yield str(unknown)
        elif self._coverage.is_whole_cluster and self._shows_stand_ins(resource, namespace, ""):
            yield f"The export has no {resource.plural} here. The copy has stand-ins for those that are referred to."

    def _of_write(self, info: RequestInfo, resource: ResourceInfo, obj: Object) -> Iterator[str]:
        if resource.group_resource == POLICIES and info.verb != "delete":
            yield from self._of_misplaced_policy(obj)
        yield from self._of_owner(obj)
        if resource.columns:
            yield f"The copy only stores {resource.kind} objects. Their operator does not run here."
        keys = (*(obj["metadata"].get("labels") or ()), *(obj["metadata"].get("annotations") or ()))
        if resource.kind != "Pod" and (managers := [_MANAGERS[key] for key in keys if key in _MANAGERS]):
            yield f"On the real cluster, {managers[0]} manages this {resource.kind}, and may undo the change."
        plural = f"{resource.plural}/{info.subresource}".removesuffix("/")
        calls = [(resource.group, plural, _OPERATIONS.get(info.verb, "DELETE"))]
        if resource.kind in _WORKLOADS and not resource.columns and (resource.kind == "Pod" or info.verb != "delete"):
            calls.append(("", "pods", "CREATE"))
            yield from chain(self._of_placement(obj), self._of_room())
        yield from self._of_admission(calls)
        yield from self._of_provider(obj)
        if resource.kind == "Node":
            yield from chain(self._of_room(), self._of_node_autoscaler())
        if resource.group_resource == POLICIES:
            yield "The copy assumes that the real cluster's network plugin enforces NetworkPolicies."
            yield from self.of_network()

    def _of_misplaced_policy(self, policy: Object) -> Iterator[str]:
        """Yield a note if a policy in `default`, where one without a namespace goes, selects only Pods elsewhere."""
        if policy["metadata"]["namespace"] != "default":
            return
        selector = selector_from(policy["spec"].get("podSelector") or {})
        selected = [pod for pod in self._informers.list("pods") if selector.matches(pod["metadata"].get("labels"))]
        namespaces = [name for name, _ in Counter(pod["metadata"]["namespace"] for pod in selected).most_common()]
        if namespaces and "default" not in namespaces:
            yield (
                f"The policy {policy['metadata']['name']} is in the namespace default, where it selects no Pod. "
                f"It would select Pods in {listing(namespaces)}. Add `namespace: {namespaces[0]}` to its metadata."
            )

    def _of_owner(self, obj: Object) -> Iterator[str]:
        """Yield a note if something that does not run here owns *obj*, directly or through its controllers."""
        namespace = obj["metadata"].get("namespace", "")
        for _ in range(_MAX_OWNERS):
            owner = controller_of(obj) or next(iter(obj["metadata"].get("ownerReferences") or ()), None)
            if owner is None:
                return
            resource = self._registry.find_kind(owner["apiVersion"], owner["kind"])
            name = f"the {owner['kind']} {owner['name']}"
            if owner["kind"] == "Node" and obj["kind"] == "Pod":
                yield f"{obj['metadata']['name']} is a static Pod. On the real cluster, its kubelet brings it back."
            elif resource is None or resource.columns:
                yield f"The operator of {name} does not run in the copy. The real one may undo or add changes."
            elif owner["uid"] in self._copy.absent_owners:
                yield f"The export lacks {name}, so the copy does not replace its Pods as the real cluster would."
            elif parent := self._informers.get(resource.group_resource, owner["name"], namespace):
                obj = parent
                continue
            return

    def _of_placement(self, obj: Object) -> Iterator[str]:
        """Yield what may decide where a Pod, or its replacement, can run."""
        if (spec := pod_spec_of(obj)) is None:
            return
        if spec["schedulerName"] != DEFAULT_SCHEDULER:
            yield f"The scheduler {spec['schedulerName']} does not run in the copy, so its new Pods get no node here."
        if spec.get("resourceClaims"):
            yield "The copy does not allocate devices for `resourceClaims`, so fewer nodes may fit on the real cluster."
        if spec.get("readinessGates"):
            yield "Nothing sets readiness gates in the copy, so a new Pod that has one does not become ready here."
        yield from self._of_platforms(spec)
        if obj["kind"] != "Pod":
            return
        for name in claim_names(obj):
            claim = self._informers.get(CLAIMS, name, obj["metadata"]["namespace"])
            volume = claim and self._informers.get(VOLUMES, claim["spec"].get("volumeName", ""))
            if volume and is_stand_in(volume):
                yield f"The export lacks the volume of the claim {name}, which may tie its Pod to a node or a zone."
            yield from self._of_provider(claim) if claim else ()
        owner = controller_of(obj) or {}
        resource = self._registry.find_kind(owner.get("apiVersion", ""), owner.get("kind", ""))
        parent = resource and self._informers.get(resource.group_resource, owner["name"], obj["metadata"]["namespace"])
        if (template := parent and pod_spec_of(parent)) and (added := _containers(spec) - _containers(template)):
            yield f"A webhook has added the container {min(added)}. In the copy, replacement Pods lack it."

    def _of_platforms(self, spec: Object) -> Iterator[str]:
        """Yield a note if a Pod may go to nodes with different operating systems or architectures."""
        if get_path(spec, "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution"):
            return
        platforms = set()
        for node in self._copy.exported("nodes"):
            labels = node["metadata"].get("labels") or {}
            if (spec.get("nodeSelector") or {}).items() <= labels.items() and not node["spec"].get("taints"):
                platforms.add("/".join(labels.get(f"kubernetes.io/{key}", "unknown") for key in ("os", "arch")))
        if len(platforms) > 1:
            yield f"The nodes run {listing(sorted(platforms))}. The copy assumes that every image works on each."

    def _of_room(self) -> Iterator[str]:
        if "pods" in self._coverage.damaged:
            yield "Invalid Pods were left out of the copy, so the real nodes may have more Pods."
        if not self._copy.exported("nodes"):
            yield "The export lacks nodes. Their stand-ins have no taints and no limit, so Pods may not really fit."
        elif not self._coverage.has_all_namespaces or not self._coverage.covers("pods"):
            yield "The export may lack the Pods of some namespaces, so the real nodes may have more Pods."

    def _of_node_autoscaler(self) -> Iterator[str]:
        providers = {node["spec"].get("providerID", "").partition(":")[0] for node in self._copy.objects.all("nodes")}
        if names := self._copy.node_autoscalers:
            yield f"On the real cluster, {listing(names)} may add or remove nodes. The copy does not."
        elif not providers.isdisjoint(_CLOUDS):
            yield "The nodes are in a cloud, where a node autoscaler may add or remove some. The copy does not."

    def _of_provider(self, obj: Object) -> Iterator[str]:
        """Yield a note if an object waits for a storage driver, a cloud or an Ingress controller."""
        if obj["kind"] == "PersistentVolumeClaim" and obj["status"].get("phase") == "Pending":
            if (obj["metadata"].get("annotations") or {}).get(STORAGE_PROVISIONERS[1]) != NO_PROVISIONER:
                yield "No storage driver runs in the copy, so a claim gets no new volume here."
        elif obj["kind"] == "StatefulSet" and obj["spec"].get("volumeClaimTemplates"):
            yield "No storage driver runs in the copy, so a claim gets no new volume here."
        elif obj["kind"] == "Service" and self._lacks_endpoints(obj):
            yield "The export has no EndpointSlices. Without a selector, the real Service may still have endpoints."
        elif obj["kind"] == "Service" and obj["spec"].get("type") == "LoadBalancer":
            if not obj["status"].get("loadBalancer", {}).get("ingress"):
                yield "The copy has no cloud, so a LoadBalancer Service gets no address here."
        elif obj["kind"] == "Ingress" and self._coverage.covers(INGRESSES):
            yield "The copy applies the rules of an Ingress. It does not know how the real controller is configured."

    def _lacks_endpoints(self, service: Object) -> bool:
        """Return whether a Service gets its endpoints from objects that were not exported."""
        spec, metadata = service["spec"], service["metadata"]
        if spec.get("selector") or spec["type"] == "ExternalName" or metadata["name"] == "kubernetes":
            return False
        return not any(self._coverage.covers(resource, metadata["namespace"]) for resource in _ENDPOINTS)

    def _of_admission(self, calls: list[tuple[str, str, str]]) -> Iterator[str]:
        """Yield the webhooks and policies whose rules match any group, resource and operation in *calls*."""
        names = []
        for configuration in chain(*map(self._informers.list, (*WEBHOOKS, _ADMISSION_POLICIES))):
            rules = [rule for webhook in configuration.get("webhooks") or () for rule in webhook.get("rules") or ()]
            rules += (configuration.get("spec", {}).get("matchConstraints") or {}).get("resourceRules") or ()
            if any(_matches(rule, *call) for rule in rules for call in calls):
                names.append(configuration["metadata"]["name"])
        if names:
            yield f"The real cluster's webhooks or admission policies may change or refuse this: {listing(names)}."

    def _assume_references(self, obj: Object, handler: Callable[[Request], Response]) -> Iterator[str]:
        client = Client(handler, SUPERUSER, SUPERUSER_GROUPS)
        for reference, fields in merged_needs([obj], self._coverage).items():
            resource, namespace, name = reference
            present = self._informers.get(resource, name, namespace)
            new_keys = fields.get("data", {}).keys() - self._copy.references.get(reference, ())
            try:
                if present is None and reference not in self._copy.references:
                    made = client.create(resource, stand_in(*reference, **fields), namespace)
                    yield f"The {made['kind']} {name} is assumed to exist, because the export has no such objects."
                elif present and is_stand_in(present) and (keys := sorted(new_keys - present.get("data", {}).keys())):
                    client.update(resource, {**present, "data": {**dict.fromkeys(keys, ""), **present.get("data", {})}})
                    yield f"The {present['kind']} {name} is assumed to have the key {listing(keys)}."
            except ApiError:
                continue  # For example, the name is invalid. The reference then fails as on a real cluster.


def _containers(spec: Object) -> set[str]:
    return {container["name"] for container in (*spec["containers"], *(spec.get("initContainers") or ()))}


def _matches(rule: Object, group: str, resource: str, operation: str) -> bool:
    resources = {resource, "*/*", f"{resource.partition('/')[0]}/*", *(() if "/" in resource else ("*",))}
    wanted = (({group, "*"}, "apiGroups"), (resources, "resources"), ({operation, "*"}, "operations"))
    return all(not values.isdisjoint(rule.get(field) or ()) for values, field in wanted)
