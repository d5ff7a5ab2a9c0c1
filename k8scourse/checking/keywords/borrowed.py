"""The words of scenarios that goals may use too (see docs/keywords.md)."""

from k8scourse.checking.objects import RBAC_KINDS
from k8scourse.checking.wording import etcd, images, network, objects, permissions, responses
from k8scourse.scenario import vocabulary  # noqa: F401 (Importing it registers the handlers.)
from k8scourse.tasks.keywords import borrow

ROUTERS = ("Service", "Ingress", "HTTPRoute", "Gateway")
AUTOSCALERS = ("HorizontalPodAutoscaler", "ScaledObject")

borrow("apply create replace patch delete kubectl shell request watch run build write_files")
borrow("etcd.put etcd.get etcd.fill etcd.stop etcd.start etcd.member_add etcd.member_list")
borrow("raft.campaign raft.settle raft.run_ticks raft.partition raft.heal raft.crash raft.propose")
borrow("metric", is_load=True)

borrow(
    "field",
    words=objects.field,
    is_about_settings=lambda argument: not str(argument.get("path", "")).startswith("status"),
    is_momentary=True,
)
borrow("exists", words=lambda target: f"the {objects.title(target)} exists", is_symptom=True, is_about_settings=True)
borrow("absent", words=lambda target: f"there is no {objects.title(target)}", is_symptom=True)
borrow("condition", words=objects.condition, is_symptom=True, is_momentary=True)
borrow("count", words=objects.count, is_symptom=True, is_momentary=True)
borrow("names", words=objects.names, is_symptom=True, is_momentary=True)
borrow("replicas", words=objects.replicas, is_symptom=True, is_momentary=True, depends_on=AUTOSCALERS)
borrow("event", words=objects.event, is_symptom=True)
borrow("scheduled", words=objects.scheduled, is_symptom=True, is_about_settings=True)
borrow("unschedulable", words=objects.unschedulable, is_symptom=True, is_about_settings=True)
borrow("container", words=images.container, is_symptom=True)
borrow("output terminating built build_error build_cache", is_symptom=True)
borrow("response", words=responses.response, is_symptom=True)
borrow("accepted", words=responses.accepted, is_symptom=True, is_about_settings=True)
borrow("rejected", words=responses.rejected, is_symptom=True, is_about_settings=True)
borrow("warning", words=responses.warning, is_symptom=True, is_about_settings=True)
borrow("no_warning", words=responses.no_warning, is_symptom=True, is_about_settings=True)
borrow("connect", words=network.connect, depends_on=("NetworkPolicy",))
borrow("connect_matrix", words=network.connect_matrix, depends_on=("NetworkPolicy",))
borrow("route", is_symptom=True, is_about_settings=True, depends_on=ROUTERS)
borrow("dns", words=network.dns, is_symptom=True, depends_on=ROUTERS)
borrow("can_i", words=permissions.can_i, is_symptom=True, is_about_settings=True, depends_on=RBAC_KINDS)
borrow("can_request", words=permissions.can_request, is_symptom=True, is_about_settings=True, depends_on=RBAC_KINDS)
borrow("rules", words=permissions.rules, is_about_settings=True)
borrow("image", words=images.image, is_symptom=True)
borrow("image_file", words=images.image_file, is_symptom=True)
borrow("image_run", words=images.image_run, is_symptom=True)
borrow("not_pulled", words=images.not_pulled, is_symptom=True)
borrow("layer_bytes", words=images.layer_bytes, is_symptom=True)
borrow("lint no_lint", is_symptom=True, is_about_settings=True)
borrow("watched", words=etcd.watched, is_symptom=True)
borrow("etcd.ok", words=etcd.ok, is_symptom=True)
borrow("etcd.response", words=etcd.response, is_symptom=True)
borrow("etcd.members", words=etcd.members, is_symptom=True)
borrow("raft.committed", words=etcd.committed, is_symptom=True)
borrow("raft.not_committed", words=etcd.not_committed, is_symptom=True)
borrow("raft.same_log", words=etcd.same_log, is_symptom=True)
borrow("etcd.error raft.leader raft.agree raft.role raft.term raft.config", is_symptom=True)
