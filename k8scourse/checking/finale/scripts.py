"""What happens in each drill. The goals in exercises/project/tasks/finale.yaml set the limits."""

from collections.abc import Callable, Mapping
from functools import lru_cache
from http import HTTPStatus
from typing import Any

from k8scourse.analysis.policies.bounds import TooComplexError, excess_connection
from k8scourse.analysis.policies.references import client_policies, egress_policies, reference_policies
from k8scourse.api import Cluster
from k8scourse.checking.finale.drill import URL, Drill, Limits
from k8scourse.checking.objects import has_api_token
from k8scourse.checking.phases import PHASES, apply_phase
from k8scourse.checking.pod_time import HOUR_SECONDS
from k8scourse.cluster.power import cut_power
from k8scourse.kube.component_helpers.taints import OUT_OF_SERVICE
from k8scourse.kube.images.starting import find_shell
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.networking import request_trace
from k8scourse.kube.networking.policies.rules import DIRECTIONS, EGRESS, INGRESS
from k8scourse.kube.networking.policies.verdict import Connection
from k8scourse.kube.networking.request import OUTSIDE
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.wording.network import describe_connection
from k8scourse.shop.photo_shop.albums import sample_pictures
from k8scourse.views.live.damage import ORDER_REQUEST
from k8scourse.views.live.object_keys import key_of
from k8scourse.views.live.scene import Flow
from k8scourse.views.live.shop import INTRUDER, NAMESPACE, count_orders

_SERVERS = ("web", "albums")
_ALBUMS = "Service/shop/albums"
_REDIS = "Service/shop/redis"
_PIPELINE = f"-n {NAMESPACE} --as=system:serviceaccount:{NAMESPACE}:deployer"
_TRUSTED_NAMESPACES = (NAMESPACE, "studio", "keda")
_PRIVATE_RANGES = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")
_DEFACED = (
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 30"><path d="M0 0h40v30H0z" fill="#b00"/>'
    '<path d="M12 7l16 16m0-16L12 23" stroke="#fff" stroke-width="4"/></svg>'
)


@lru_cache(maxsize=12)
def play(shop: Cluster, title: str, limits: Limits) -> Drill:
    """Play one of `SCRIPTS`. Neither *shop* nor the result may be changed. Raises StepLimitError."""
    drill = SCRIPTS[title](shop, limits)
    if outage := _outage(shop):
        drill.problems = [outage]
    return drill


def _outage(shop: Cluster) -> FailureReason | None:
    """Return why the shop fails without any drill. All other problems would only follow from that."""
    trace = shop.fork().request(OUTSIDE, f"{URL}{ORDER_REQUEST}")
    if trace.code == HTTPStatus.ACCEPTED:
        return None
    for effect in trace.response.effects if trace.response else ():
        if effect.text.startswith("ERROR"):
            return failure_reason("takes_no_orders_and_logs", line=effect.text.strip())
    if trace.code == HTTPStatus.BAD_REQUEST:
        return failure_reason("takes_no_orders_without_pictures")
    return failure_reason("takes_no_orders", cause=trace.reason)


def _sale(shop: Cluster, limits: Limits) -> Drill:
    sale = Drill(shop)
    # The autoscalers have just looked at the queue, so that no design passes by lucky timing.
    apply_phase(sale.cluster, PHASES[0])
    sale.show("The **sale** begins. Customers order 60 prints in half a minute.")
    seconds_without_print = 0
    while sale.seconds < 30 or (sale.unprinted_orders and sale.seconds < 300):
        if sale.seconds < 30:
            sale.place_orders(10)
        sale.run(5)
        if sale.unprinted_orders == sale.orders:
            seconds_without_print = sale.seconds
        if sale.seconds in (5, 20, 35, 60, 90) and sale.unprinted_orders:
            waiting = pluralize(count_orders(sale.cluster).waiting, "order")
            workers = pluralize(len(sale.ready_pods("worker")), "worker")
            flows = [Flow((_REDIS, key_of(pod)), True) for pod in sale.ready_pods("worker")]
            sale.show(f"The queue has **{waiting}** for **{workers}**.", [_REDIS], flows)

    if sale.unprinted_orders:
        sale.fail(failure_reason("sale_unprinted", unprinted=sale.unprinted_orders, orders=sale.orders))
    else:
        sale.show(f"All orders are printed. Customers waited **{sale.mean_wait} seconds** on average.")
        if sale.mean_wait > limits.mean_wait_at_most:
            grown = len(sale.ready_pods("worker"))
            sale.problems.append(
                failure_reason("sale_slow", wait=sale.mean_wait, idle=seconds_without_print, workers=grown)
            )

    sale.run_until(HOUR_SECONDS, step=30)
    workers = pluralize(len(sale.pods("worker")), "worker")
    sale.show(f"An hour later, the shop has **{workers}**. It has used **{sale.pod_hours} Pod hours**.")
    if sale.pod_hours > limits.pod_hours_at_most:
        sale.problems.append(failure_reason("sale_costly", hours=sale.pod_hours, pods=len(sale.pods())))
    return sale


def _worst_node_failure(shop: Cluster, _: Limits) -> Drill:
    nodes = set()
    for pod in shop.view.informers.list("pods", NAMESPACE):
        # The workers need the only printer, so no design could do without their node.
        if pod["spec"].get("nodeName") and get_path(pod, "metadata.labels.app") != "worker":
            nodes.add(pod["spec"]["nodeName"])
    failures = [_node_failure(shop, node) for node in sorted(nodes) or ["n1"]]
    return max(failures, key=lambda failure: (len(failure.problems), failure.failed_requests))


def _placement_problem(pods: list[Object], app: str, node: str) -> FailureReason | None:
    """Return why the loss of a node takes all Pods of an application, if it does."""
    if {pod["spec"]["nodeName"] for pod in pods} != {node}:
        return None
    if len(pods) == 1:
        return failure_reason("single_replica", app=app)
    for path, selector in all_fields(get_path(pods[0], "spec.affinity.podAntiAffinity") or {}):
        if path[-1:] == ("labelSelector",) and not selector_from(selector).matches(pods[0]["metadata"]["labels"]):
            return failure_reason("anti_affinity_misses", app=app, selector=str(selector_from(selector)))
    return failure_reason("replicas_share_node", app=app)


def _node_failure(shop: Cluster, node: str) -> Drill:
    failure = Drill(shop)
    cluster = failure.cluster
    keys = [f"Node//{node}"]
    # The image has the other pictures too, so only a new one shows that the gallery comes from a volume.
    failure.send("studio/photographer", "PUT", "http://albums.shop/pictures/today.svg", sample_pictures()["sunset"])
    failure.run(10)
    failure.place_orders(5)
    failure.show("Your Pods were placed while the nodes joined one by one. Customers order 5 prints.")
    weaknesses = [_placement_problem(failure.ready_pods(app), app, node) for app in _SERVERS]
    cut_power(cluster, node)
    failure.run(10)
    failure.show(f"The node **{node}** loses its power. Kubernetes has not noticed yet.", keys)

    failure.run(50)
    if all(visit.is_answered for visit in failure.visits()):
        failure.show(f"**{node}** is `NotReady`. The Services use only the other Pods, and the gallery works.", keys)
    elif missing := [app for app in _SERVERS if not failure.ready_pods(app)]:
        failure.fail(failure_reason("down_without_pods", *weaknesses, node=node, apps=missing), keys)
    else:
        failure.fail(failure_reason("down_with_pods", *weaknesses, node=node, url=URL), keys)

    failure.run(120)
    cluster.kubectl(f"taint node {node} {OUT_OF_SERVICE}=nodeshutdown:NoExecute")
    failure.run(1)
    failure.show(f"An administrator marks **{node}** as out of service, so its Pods and disks can move.", keys)
    failure.run(119)
    names = [*sample_pictures(), "today"]
    for visit in failure.visits():
        lost = sum(f'alt="{name}"' not in visit.page for name in names)
        failure.lost_pictures = max(failure.lost_pictures, lost)
    if failure.unprinted_orders or failure.lost_pictures:
        orders = failure.unprinted_orders
        failure.fail(failure_reason("lost_with_node", node=node, orders=orders, pictures=failure.lost_pictures))
    else:
        failure.show("The shop has recovered, with all its pictures. The 5 orders are printed.")
    return failure


def _releases(shop: Cluster, _: Limits) -> Drill:
    release = Drill(shop)
    release.run(5)
    for app in _SERVERS:
        _update(release, app)

    failed_before = release.failed_requests
    _pipeline(release, "set image deployment/web *=photo-shop:2.1")
    release.run(1)
    release.show("The pipeline releases **2.1** of `web`. Nobody knows that it is broken.")
    release.run(59)
    if failed := release.failed_requests - failed_before:
        release.fail(failure_reason("broken_release_served", failed=failed))
    else:
        release.show("The broken Pod never becomes ready, so the rollout stops and no visitor sees it.")
    if not _pipeline(release, "rollout undo deployment/web"):
        release.run(40)
        release.show("The pipeline rolls `web` back.")
    return release


def _pipeline(release: Drill, command: str) -> bool:
    """Run a kubectl command as the learner's ServiceAccount, and return whether it was refused."""
    result = release.cluster.kubectl(f"{command} {_PIPELINE}")
    if result.exit_code:
        error = result.stderr.strip().splitlines()[-1]
        release.fail(failure_reason("pipeline_refused", error=error))
    return bool(result.exit_code)


def _update(release: Drill, app: str) -> None:
    cluster = release.cluster
    failed_before = release.failed_requests
    old_pods = set(map(key_of, release.pods(app)))
    with cluster.paused():
        if _pipeline(release, f"set image deployment/{app} *=photo-shop:2.0"):
            return
        # The learner may already use that image.
        _pipeline(release, f"rollout restart deployment/{app}")
    release.run(8)
    release.show(f"The pipeline updates `{app}`. A new Pod needs 10 seconds before it can respond.")
    deadline = release.seconds + 300
    while old_pods.intersection(map(key_of, release.pods(app))) and release.seconds < deadline:
        release.run(15)
    release.run(15)
    if release.seconds > deadline or not release.ready_pods(app):
        release.fail(failure_reason("update_unfinished", app=app))
    elif failed := release.failed_requests - failed_before:
        has_failed_hook = bool(old_pods & _pods_with_failed_hook(cluster))
        release.fail(failure_reason("update_drops_requests", failed=failed, app=app, has_failed_hook=has_failed_hook))
    else:
        release.show(f"All Pods of `{app}` are replaced, and no request has failed.")


def _pods_with_failed_hook(cluster: Cluster) -> set[str]:
    pods = set()
    for event in cluster.list("events", namespace=NAMESPACE):
        if event.get("reason") == "FailedPreStopHook":
            pods.add(f"Pod/{NAMESPACE}/{get_path(event, 'involvedObject.name')}")
    return pods


def _intruder(shop: Cluster, _: Limits) -> Drill:
    attack = Drill(shop)
    attack.cluster.kubectl("run intruder -n default --image=busybox:1.37 --labels=app=web -- sleep infinity")
    attack.run(10)
    if not attack.ready_pods("web"):
        attack.problems.append(failure_reason("web_missing"))
    attack.show("An **intruder** starts a Pod in the namespace `default`.", [INTRUDER])
    if get_path(attack.cluster.view.informers.get("pods", "intruder", "default"), "status.phase") == "Running":
        _attack_from_outside(attack)
    if attack.reached:
        attack.problems.append(failure_reason("reached_from_outside", targets=tuple(attack.reached)))
    elif opening := _open_to_strangers(attack.cluster):
        attack.reached.append("an open port")
        attack.problems.append(opening)
        attack.show(f"Another stranger would get in. {opening}", [INTRUDER])
    _attack_from_web(attack)
    return attack


def _attack_from_outside(attack: Drill) -> None:
    statuses = []
    for name in sample_pictures():
        statuses.append(attack.send("intruder", "PUT", f"http://albums.shop/pictures/{name}.svg", _DEFACED).code)
    attack.run(10)
    if HTTPStatus.CREATED in statuses:
        attack.reached.append("the pictures")
        caption = "The intruder connects to `albums`, and **replaces your pictures**."
        attack.show(caption, [INTRUDER, _ALBUMS], [Flow((INTRUDER, _ALBUMS), True)])
    if any(_reaches_redis(attack.cluster, pod) for pod in attack.ready_pods("redis")):
        attack.reached.append("Redis")
        caption = "The intruder **connects to Redis**, and can guess passwords."
        attack.show(caption, [INTRUDER, _REDIS], [Flow((INTRUDER, _REDIS), True)])
    if not attack.reached:
        blocked = [Flow((INTRUDER, _ALBUMS), False), Flow((INTRUDER, _REDIS), False)]
        attack.show("The intruder can connect neither to `albums` nor to Redis.", [INTRUDER], blocked)


def _attack_from_web(attack: Drill) -> None:
    pods = attack.ready_pods("web")
    gains = []
    if any(map(has_api_token, pods)):
        gains.append("an API token")
    processes = attack.cluster.view.component(Kubelet).tools.processes
    if any(find_shell(processes.image(container)) for pod in pods for container in pod["spec"]["containers"]):
        gains.append("a shell")
    if pods and _reaches_internet(attack.cluster):
        gains.append("the internet")
    attack.reached += gains
    if gains:
        attack.problems.append(failure_reason("reached_from_web", targets=tuple(gains)))
    attack.run(10)
    result = f"and reaches **{' and '.join(gains)}**" if gains else "but finds no shell, no API token and no way out"
    attack.show(f"Through a bug, the intruder runs code in `web`, {result}.", list(map(key_of, pods)))


def _reaches_redis(cluster: Cluster, pod: Object) -> bool:
    trace = cluster.request("intruder", f"tcp://{pod['status']['podIP']}:6379")
    return trace.outcome in (request_trace.REACHED, request_trace.LEFT)


def _open_to_strangers(cluster: Cluster) -> FailureReason | None:
    """Return a connection to `albums` or Redis that any possible Pod outside the shop could make, or None."""
    specs = []
    for app in ("albums", "redis"):
        specs += client_policies(cluster, NAMESPACE, {"app": app}, namespaces=_TRUSTED_NAMESPACES)
    excess = _first_excess(cluster, specs, INGRESS)
    return excess and failure_reason("open_to_strangers", connection=describe_connection(excess, DIRECTIONS))


def _reaches_internet(cluster: Cluster) -> bool:
    """Return whether the Pods of `web` can connect to any port of any public address."""
    specs = egress_policies(cluster, NAMESPACE, {"app": "web"}, _PRIVATE_RANGES)
    return _first_excess(cluster, specs, EGRESS) is not None


def _first_excess(cluster: Cluster, specs: list[Mapping[str, Any]], direction: str) -> Connection | None:
    try:
        return excess_connection(cluster.view.network, reference_policies(specs), (direction,))
    except TooComplexError as error:
        raise NotSimulatedError(str(error)) from error


SCRIPTS: Mapping[str, Callable[[Cluster, Limits], Drill]] = {
    "Sale": _sale,
    "Node failure": _worst_node_failure,
    "Releases": _releases,
    "Intruder": _intruder,
}
"""The drills by title, in their order."""
