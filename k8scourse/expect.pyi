# Written by `python -m tools.generate.keywords`.
# ruff: noqa
# fmt: off
from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.api import Cluster
from k8scourse.checking.expect_functions import ExpectationError as ExpectationError
from k8scourse.checking.expect_functions import UndecidedError as UndecidedError
from k8scourse.kube.kubectl.output import Output

def absent(cluster: Cluster, /, *, kind: str, name: str, apiVersion: str = ..., namespace: str = ...) -> None:
    """The object does not exist.

    Example:
        expect.absent(cluster, kind="Pod", name="web-0")
    """
def accepted(cluster: Cluster, /, *, of: Output | Mapping[str, Any]) -> None:
    """The last action succeeded.

    Example:
        expect.accepted(cluster, of=...)

    `of` is the result of `cluster.kubectl` or `cluster.shell`, or an action as in a goal's `do`, which runs on a
    fork.
    """
def admits(cluster: Cluster, /, *, url: str, only: str = ..., at_least: str = ..., at_most: str = ...) -> None:
    """Every address in the range gets past the Ingresses, and no other.

    `at_least` or `at_most` in place of `only` tests one half.

    Example:
        expect.admits(cluster, url="http://shop.example/staff", only="192.0.2.0/24")
    """
def all_ready(cluster: Cluster, /, *, kind: Any, name: str, namespace: str = ...) -> None:
    """The workload has Pods, and all are ready, whatever its `replicas`.

    Example:
        expect.all_ready(cluster, kind="Deployment", name="web")
    """
def build_cache(cluster: Cluster, /, *, reused: Sequence[Any], rebuilt: Sequence[Any]) -> None:
    """The last build took these lines of the Dockerfile from the cache, and ran those again.

    Example:
        expect.build_cache(cluster, reused=[2, 3], rebuilt=[4])
    """
def build_error(cluster: Cluster, /, *, of: Output | Mapping[str, Any] = ..., line: int = ..., message_contains: Any = ...) -> None:
    """The last build failed with this error.

    Example:
        expect.build_error(cluster, line=2, message_contains="unknown instruction")

    `of` is the result of `cluster.kubectl` or `cluster.shell`, or an action as in a goal's `do`, which runs on a
    fork.
    """
def built(cluster: Cluster, /, *, of: Output | Mapping[str, Any] = ...) -> None:
    """The last build succeeded.

    Example:
        expect.built(cluster)

    `of` is the result of `cluster.kubectl` or `cluster.shell`, or an action as in a goal's `do`, which runs on a
    fork.
    """
def can_i(cluster: Cluster, /, *, user: str, verb: str, allowed: bool, api_group: str = ..., resource: str = ..., subresource: str = ..., name: str = ..., namespace: str = ..., url: str = ..., reason: str = ..., groups: Sequence[Any] = ..., reason_contains: Any = ...) -> None:
    """A SubjectAccessReview for exactly this user and these `groups` has this result.

    Example:
        expect.can_i(cluster, user="ann", verb="get", api_group="apps", resource="deployments", namespace="dev", allowed=True)
    """
def can_request(cluster: Cluster, /, *, method: str, url: str, allowed: bool, user: str = ..., message: str = ..., groups: Sequence[Any] = ..., unauthenticated: Any = ..., token: Any = ..., impersonate: Mapping[str, Any] = ..., code: int = ..., message_contains: Any = ...) -> None:
    """The API server allows or denies this request. Any change that it makes is discarded.

    Example:
        expect.can_request(cluster, user="ann", method="GET", url="/api/v1/nodes", allowed=False)
    """
def changed(cluster: Cluster, value: Sequence[Any], /) -> None:
    """Passes once the learner has changed one of the listed `effects`, which describe the starting state.

    Example:
        expect.changed(cluster, [{"kind": "Deployment", "name": "web", "has": {"resource": {"limits.memory": None}}}])
    """
def commits_despite(cluster: Cluster, /, *, failures: int, value: str) -> None:
    """The Raft group has committed this value, and has a quorum without any two of its voters.

    Example:
        expect.commits_despite(cluster, failures=2, value="x")
    """
def condition(cluster: Cluster, /, *, kind: str, name: str, type: str, apiVersion: str = ..., namespace: str = ..., status: Any = ..., reason: Any = ..., message: Any = ..., message_contains: Any = ...) -> None:
    """The object has this condition.

    Example:
        expect.condition(cluster, kind="Pod", name="web", type="Ready", status="True")
    """
def connect(cluster: Cluster, /, *, from_: str, to: str, port: int, allowed: bool, protocol: Any = ...) -> None:
    """The NetworkPolicies allow or deny this connection, even if nothing listens on the port.

    Name a Pod as `NAMESPACE/NAME`, a Service as `svc/NAMESPACE/NAME`, and a node as `node/NAME`. You can also give an
    IP address.

    Example:
        expect.connect(cluster, from_="shop/web", to="shop/db", port=5432, allowed=True)
    """
def connect_matrix(cluster: Cluster, /, *, pods: Sequence[Any], port: int, denied: Sequence[Any], protocol: Any = ...) -> None:
    """These connections among the Pods are denied, and all others are allowed.

    Example:
        expect.connect_matrix(cluster, pods=["x/a", "x/b"], port=80, denied=[["x/b", "x/a"]])
    """
def connections(cluster: Cluster, /, *, namespace: str = ..., required: Sequence[Any] = ..., permitted: Sequence[Any] = ..., direction: Any = ..., to: Mapping[str, Any] = ..., only_from: Sequence[Any] = ..., namespaces: Sequence[Any] = ..., from_: Mapping[str, Any] = ..., only_to: Sequence[Any] = ...) -> None:
    """The NetworkPolicies allow these connections and no others. See docs/tasks.md#networkpolicy-connections.

    Example:
        expect.connections(cluster, to={"app": "db"}, only_from=[{"app": "api"}])
    """
def container(cluster: Cluster, /, *, pod: str, container: str, namespace: str = ..., state: Any = ..., reason: Any = ..., message_contains: Any = ..., exit_code: int = ..., restarts: int = ..., argv: Sequence[Any] = ...) -> None:
    """The container is in this state, or its last run ended in it.

    Example:
        expect.container(cluster, pod="p", container="app", state="waiting", reason="ImagePullBackOff")
    """
def count(cluster: Cluster, /, *, kind: str, equals: int, apiVersion: str = ..., namespace: str = ..., selector: str = ..., field_selector: str = ..., name_matches: str = ..., where: Mapping[str, Any] = ...) -> None:
    """There are exactly this many such objects.

    Example:
        expect.count(cluster, kind="Pod", selector="app=web", where={"spec.nodeName": "n1"}, equals=2)
    """
def dns(cluster: Cluster, /, *, host: str, resolves: Any, namespace: str = ...) -> None:
    """The name resolves like this for a Pod in the `namespace`. The other results are `pod_ips_of`, `cname` and
    `resolves: nxdomain`.

    Example:
        expect.dns(cluster, host="web", resolves={"cluster_ip_of": "web"})
    """
def effects(cluster: Cluster, /, *, kind: str, name: str, has: Mapping[str, Any], namespace: str = ..., container: str = ..., no_other: Sequence[Any] = ..., start: Cluster | None = None) -> None:
    """The object does this, however it is written. See docs/tasks.md#what-an-object-does-effects.

    Example:
        expect.effects(cluster, kind="Deployment", name="api", has={"variable": {"MODE": "live"}})

    `start` is a fork of the cluster in its starting state. A task's cluster knows its own.
    """
def etcd_error(cluster: Cluster, /, *, of: Mapping[str, Any], code: str = ..., message: Any = ...) -> None:
    """An earlier request to etcd failed, with any `code` and `message` that you give.

    Example:
        expect.etcd_error(cluster, of=..., code="Unavailable")

    `of` is an action as in a goal's `do`, which runs on a fork.
    """
def etcd_members(cluster: Cluster, /, *, of: Mapping[str, Any], count: int = ..., learners: int = ...) -> None:
    """An earlier `etcd.member_list` found this many members.

    Example:
        expect.etcd_members(cluster, of=..., count=4, learners=1)

    `of` is an action as in a goal's `do`, which runs on a fork.
    """
def etcd_ok(cluster: Cluster, /, *, of: Mapping[str, Any]) -> None:
    """An earlier request to etcd succeeded.

    Example:
        expect.etcd_ok(cluster, of=...)

    `of` is an action as in a goal's `do`, which runs on a fork.
    """
def etcd_response(cluster: Cluster, /, *, of: Mapping[str, Any], revision: int = ..., count: int = ..., deleted: int = ..., more: bool = ..., succeeded: bool = ..., keys: Sequence[Any] = ..., lease_keys: Sequence[Any] = ..., kvs: Sequence[Any] = ..., prev_kvs: Sequence[Any] = ..., prev_kv: Any = ..., responses: Sequence[Any] = ..., ttl: str = ..., granted_ttl: str = ...) -> None:
    """An earlier request to etcd got this response.

    Example:
        expect.etcd_response(cluster, of=..., count=1, kvs=[{"key": "a", "value": "1"}])

    `of` is an action as in a goal's `do`, which runs on a fork.
    """
def event(cluster: Cluster, /, *, reason: str, kind: str = ..., apiVersion: str = ..., name: str = ..., namespace: str = ..., type: Any = ..., message: Any = ..., message_contains: Any = ...) -> None:
    """There is such an Event.

    Example:
        expect.event(cluster, kind="Pod", name="web", reason="BackOff", message_contains="pulling")
    """
def exists(cluster: Cluster, /, *, kind: str, name: str, apiVersion: str = ..., namespace: str = ...) -> None:
    """The object exists.

    Example:
        expect.exists(cluster, kind="Pod", name="web-0")
    """
def failed_requests(cluster: Cluster, /, *, at_most: int, start: Cluster | None = None) -> None:
    """No more of the visitors' requests have failed since the starting state.

    Example:
        expect.failed_requests(cluster, at_most=0)

    `start` is a fork of the cluster in its starting state. A task's cluster knows its own.
    """
def field(cluster: Cluster, /, *, of: Mapping[str, Any] = ..., kind: str = ..., name: str = ..., path: str, apiVersion: str = ..., namespace: str = ..., equals: Any = ..., not_equals: Any = ..., contains: str = ..., matches: str = ..., one_of: Sequence[Any] = ..., includes: Any = ..., excludes: Any = ..., greater_than: Any = ..., absent: Any = ...) -> None:
    """The field has this value.

    In place of `equals`, use `not_equals`, `one_of`, `greater_than` or `absent: true`. For a string, there are also
    `contains` and the regular expression `matches`. For a list, there are `includes` and `excludes`.

    Example:
        expect.field(cluster, kind="Pod", name="web", path="spec.nodeName", equals="n1")

    `of` is an action as in a goal's `do`, which runs on a fork.
    """
def gallery(cluster: Cluster, value: int, /) -> None:
    """Each of the next visitors sees at least six pictures, whichever Pods serve them.

    Example:
        expect.gallery(cluster, 6)
    """
def image(cluster: Cluster, /, *, base: str = ..., user: str = ..., workdir: str = ..., stopsignal: str = ..., has_shell: bool = ..., entrypoint: Any = ..., cmd: Any = ..., env: Mapping[str, Any] = ..., labels: Mapping[str, Any] = ..., argv: Sequence[Any] = ..., no_env: Sequence[Any] = ..., exposed: Sequence[Any] = ..., volumes: Sequence[Any] = ..., shell: Sequence[Any] = ..., healthcheck: Sequence[Any] = ...) -> None:
    """The image of the last build has this configuration. It also accepts `base`, `workdir`, `env` and `exposed`.

    Example:
        expect.image(cluster, has_shell=False, user="65532", argv=["/app"], no_env=["TOKEN"])
    """
def image_file(cluster: Cluster, /, *, file: str, content: str = ..., exists: bool = ..., type: Any = ..., owner: str = ..., mode: str = ...) -> None:
    """The image of the last build has this file.

    Example:
        expect.image_file(cluster, file="/app", exists=True, owner="0:0", mode="0755")
    """
def image_run(cluster: Cluster, /, *, starts: bool, reason: str = ..., command: Sequence[Any] = ..., args: Sequence[Any] = ..., exit_code: int = ..., message_contains: Any = ..., log_contains: Any = ..., exits: Any = ...) -> None:
    """A container of the last build starts.

    Example:
        expect.image_run(cluster, starts=True)
    """
def intruder(cluster: Cluster, /, *, selector: str, namespace: str = ..., cannot_write: str = ..., finds_no: Sequence[Any] = ...) -> None:
    """This holds in every container of these Pods.

    `root` requires `runAsNonRoot`, and `writable image` a read-only root filesystem. `writable code` is any file or
    folder of the program or its libraries that the container can write or owns.

    Example:
        expect.intruder(cluster, selector="app=web", finds_no=["shell", "token"], cannot_write="/tmp/x")
    """
def kept(cluster: Cluster, /, *, kind: str, selector: str, namespace: str = ..., start: Cluster | None = None) -> None:
    """These objects of the starting state still exist, and are not copies.

    Example:
        expect.kept(cluster, kind="Pod", selector="app=web")

    `start` is a fork of the cluster in its starting state. A task's cluster knows its own.
    """
def layer_bytes(cluster: Cluster, /, *, at_least: int = ..., at_most: int = ...) -> None:
    """The files in the layers that the Dockerfile adds have this total size.

    Example:
        expect.layer_bytes(cluster, at_most=2000)
    """
def lint(cluster: Cluster, /, *, rule: str, line: int = ...) -> None:
    """`docker build --check` reports this rule for the last build.

    Example:
        expect.lint(cluster, rule="JSONArgsRecommended", line=3)
    """
def load_report(cluster: Cluster, /, *, target: str, namespace: str = ..., pod_minutes_at_most: float = ..., mean_wait_at_most: float = ..., queue_at_most: float = ..., interrupted_at_most: float = ...) -> None:
    """The load stays within this cost, or within `mean_wait_at_most`, `queue_at_most` or `interrupted_at_most`.

    Example:
        expect.load_report(cluster, target="deployment/shop", pod_minutes_at_most=70)
    """
def names(cluster: Cluster, /, *, of: Mapping[str, Any] = ..., kind: str = ..., equals: Sequence[Any], apiVersion: str = ..., namespace: str = ..., selector: str = ..., field_selector: str = ...) -> None:
    """The objects have exactly these names, in alphabetical order.

    Example:
        expect.names(cluster, kind="Pod", selector="app=web", equals=["a", "b"])

    `of` is an action as in a goal's `do`, which runs on a fork.
    """
def no_lint(cluster: Cluster, /, *, rule: str, line: int = ...) -> None:
    """`docker build --check` does not report this rule for the last build.

    Example:
        expect.no_lint(cluster, rule="JSONArgsRecommended")
    """
def no_warning(cluster: Cluster, /, *, of: Output | Mapping[str, Any]) -> None:
    """The API server sent no warning in response to the last action.

    Example:
        expect.no_warning(cluster, of=...)

    `of` is the result of `cluster.kubectl` or `cluster.shell`, or an action as in a goal's `do`, which runs on a
    fork.
    """
def not_in_layers(cluster: Cluster, value: str, /, *, start: Cluster | None = None) -> None:
    """No layer of the learner's images that Pods use, or else of the last one, has a file with this text, not even
    one that a later layer hides.

    Example:
        expect.not_in_layers(cluster, "tulip-42")

    `start` is a fork of the cluster in its starting state. A task's cluster knows its own.
    """
def not_pulled(cluster: Cluster, value: str, /) -> None:
    """The last build did not pull this image. The name may contain shell wildcards.

    Example:
        expect.not_pulled(cluster, "docker.io/library/unused:latest")
    """
def on_volume(cluster: Cluster, /, *, pictures: int = ..., orders: int = ...) -> None:
    """One PersistentVolume, bound or not, holds six pictures. `orders` counts waiting and printed orders.

    Example:
        expect.on_volume(cluster, pictures=6)
    """
def output(cluster: Cluster, /, *, of: Output | Mapping[str, Any], stdout: str = ..., matches: str = ..., exit: int = ..., stdout_contains: Any = ..., stderr_contains: Any = ..., contains: Any = ..., not_contains: Any = ...) -> None:
    """The last command had this result. `contains`, `not_contains` and the regular expression `matches` look at both
    output streams, and `stdout` is the whole standard output.

    Example:
        expect.output(cluster, of=..., exit=0, stdout_contains="web")

    `of` is the result of `cluster.kubectl` or `cluster.shell`, or an action as in a goal's `do`, which runs on a
    fork.
    """
def page(cluster: Cluster, /, *, contains: str = ..., status: Any = ...) -> None:
    """Each of the next visitors gets a page with this text. `status` is 200 by default, and may be a list.

    Example:
        expect.page(cluster, contains="Sale")
    """
def permissions(cluster: Cluster, /, *, required: Sequence[Any] = ..., permitted: Sequence[Any] = ..., start: Cluster | None = None) -> None:
    """RBAC grants what is `required`, and no more than is `permitted`. See docs/tasks.md#rbac-permissions.

    Example:
        expect.permissions(cluster, required=[{"subject": "user kim", "cluster_role": "view"}])

    `start` is a fork of the cluster in its starting state. A task's cluster knows its own.
    """
def printed(cluster: Cluster, value: int, /) -> None:
    """Redis has recorded at least five orders as printed.

    Example:
        expect.printed(cluster, 5)
    """
def probe(cluster: Cluster, /, *, kind: str, name: str, type: Any, namespace: str = ..., succeeds: bool = ..., no_slower: bool = ..., begins_within: int = ..., start: Cluster | None = None) -> None:
    """The first container has this probe, and it fails when the program is stuck.

    With `succeeds: true`, it also succeeds in a running Pod. With `no_slower: true`, it gives up as quickly as in the
    starting state. `begins_within` limits its initial delay, in seconds.

    Example:
        expect.probe(cluster, kind="Deployment", name="web", type="liveness")

    `start` is a fork of the cluster in its starting state. A task's cluster knows its own.
    """
def provisioned(cluster: Cluster, /, *, claim: str, parameter: str, one_of: Sequence[Any], namespace: str = ..., default: str = ...) -> None:
    """The StorageClass had such a parameter when it created the claim's disk. `default` is the driver's value.

    Example:
        expect.provisioned(cluster, claim="orders", parameter="type", one_of=["gp3"])
    """
def raft_agree(cluster: Cluster, value: Sequence[Any], /) -> None:
    """These Raft nodes agree on the term and the leader.

    Example:
        expect.raft_agree(cluster, [1, 2])
    """
def raft_committed(cluster: Cluster, /, *, node: Any, values: Sequence[Any]) -> None:
    """These Raft nodes have applied exactly these values, in this order.

    Example:
        expect.raft_committed(cluster, node=[1, 2], values=["a", "b"])
    """
def raft_config(cluster: Cluster, /, *, node: Any, voters: Sequence[Any], learners: Sequence[Any], joint_with: Sequence[Any] = ...) -> None:
    """These Raft nodes have this membership.

    Example:
        expect.raft_config(cluster, node=[1, 2], voters=[1, 2, 3], learners=[])
    """
def raft_leader(cluster: Cluster, value: Any, /) -> None:
    """This Raft node is the running leader with the highest term. It also accepts a list of nodes, or `none`.

    Example:
        expect.raft_leader(cluster, 1)
    """
def raft_not_committed(cluster: Cluster, value: str, /) -> None:
    """No Raft node has applied this value.

    Example:
        expect.raft_not_committed(cluster, "x")
    """
def raft_role(cluster: Cluster, /, *, node: int, equals: Any) -> None:
    """The Raft node has one of these roles. The others are `follower`, `leader` and `down`.

    Example:
        expect.raft_role(cluster, node=1, equals=["candidate", "pre_candidate"])
    """
def raft_same_log(cluster: Cluster, value: Sequence[Any], /) -> None:
    """The logs of these Raft nodes end at the same index, and agree on all entries that they share.

    Example:
        expect.raft_same_log(cluster, [1, 2, 3])
    """
def raft_term(cluster: Cluster, /, *, node: int, same_as: str = ..., above: str = ..., equals: int = ..., at_least: int = ...) -> None:
    """The Raft node is in this term. `at_least` sets only a lower bound.

    Example:
        expect.raft_term(cluster, node=1, equals=2)
    """
def ready_pods(cluster: Cluster, /, *, selector: str, namespace: str = ..., at_least: int = ..., at_most: int = ..., start: Cluster | None = None) -> None:
    """The number of ready Pods was `at_least` and `at_most` this at every moment since the answer began.

    Example:
        expect.ready_pods(cluster, selector="app=db", at_least=2)

    `start` is a fork of the cluster in its starting state. A task's cluster knows its own.
    """
def rejected(cluster: Cluster, /, *, of: Output | Mapping[str, Any], reason: str = ..., field: str = ..., message: str = ..., code: int = ..., message_contains: Any = ...) -> None:
    """The last action failed with this error.

    Example:
        expect.rejected(cluster, of=..., code=422, message_contains="Duplicate value")

    `of` is the result of `cluster.kubectl` or `cluster.shell`, or an action as in a goal's `do`, which runs on a
    fork.
    """
def replicas(cluster: Cluster, /, *, kind: str, name: str, apiVersion: str = ..., namespace: str = ..., equals: int = ..., steps: Sequence[Any] = ..., gap: Mapping[str, Any] = ...) -> None:
    """The workload is scaled to this number, whether or not its Pods are ready.

    Example:
        expect.replicas(cluster, kind="Deployment", name="web", equals=3)
    """
def responds(cluster: Cluster, /, *, url: str, workloads: Sequence[Any], namespace: str = ..., page: str = ..., status: int = ..., exactly: bool = ..., own_page: bool = ..., external: bool = ...) -> None:
    """Requests from inside the cluster, or `external` ones, reach a Pod of these workloads in the `namespace`.

    The host `POD` stands for each such Pod itself. `status` is optional. So is `page`, which is a text in the response,
    or with `exactly: true` all of it. `own_page: true` refuses the welcome page of nginx or httpd.

    Example:
        expect.responds(cluster, url="http://web:8080", workloads=["Deployment/web"], status=200, page="Open")
    """
def response(cluster: Cluster, /, *, of: Output | Mapping[str, Any], reason: str = ..., message: str = ..., code: int = ..., message_contains: Any = ...) -> None:
    """An earlier request got this response.

    Example:
        expect.response(cluster, of=..., code=403)

    `of` is the result of `cluster.kubectl` or `cluster.shell`, or an action as in a goal's `do`, which runs on a
    fork.
    """
def route(cluster: Cluster, /, *, url: str, service: Any) -> None:
    """An Ingress sends this URL to this Service.

    Example:
        expect.route(cluster, url="http://shop.example/cart", service="cart")
    """
def rules(cluster: Cluster, /, *, user: str, namespace: str = ..., groups: Sequence[Any] = ..., includes: Sequence[Any] = ..., excludes: Sequence[Any] = ..., incomplete: bool = ...) -> None:
    """`kubectl auth can-i --list` shows the user these rules, and none of those in `excludes`.

    Example:
        expect.rules(cluster, user="ann", namespace="dev", includes=[{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}])
    """
def schedule(cluster: Cluster, /, *, kind: str, name: str, at_least_every: str, namespace: str = ..., at_most_every: str = ...) -> None:
    """No pause between two runs in a whole year is longer. `at_most_every` limits the shortest.

    Example:
        expect.schedule(cluster, kind="CronJob", name="sync", at_least_every="1h")
    """
def scheduled(cluster: Cluster, /, *, pod: str, namespace: str = ..., node: Any = ...) -> None:
    """The Pod is on one of these nodes.

    Example:
        expect.scheduled(cluster, pod="p", node=["n1", "n2"])
    """
def survives(cluster: Cluster, value: Any, /) -> None:
    """The answer passes this incident of the finale, or of a program that the learner ships.

    Example:
        expect.survives(cluster, "Releases")
    """
def terminating(cluster: Cluster, /, *, kind: str, name: str, apiVersion: str = ..., namespace: str = ...) -> None:
    """The object has been deleted, but still exists.

    Example:
        expect.terminating(cluster, kind="Pod", name="web-0")
    """
def tolerates_only(cluster: Cluster, /, *, deployment: str, node: str) -> None:
    """Each toleration of the Deployment names the key and the value of one of that node's taints.

    Example:
        expect.tolerates_only(cluster, deployment="worker", node="gpu-1")
    """
def traffic(cluster: Cluster, /, *, url: str, gateway: str = ..., pods: str = ..., workload: str = ..., location: str = ..., headers: Mapping[str, Any] = ..., status: int = ..., percent: int = ...) -> None:
    """These Pods answer 10 of 100 external requests, and the page's links reach a server too.

    `workload` selects Pods by their owner, `status` and `location` count other responses, and `gateway: NAMESPACE/NAME`
    sends the requests to that Gateway's address.

    Example:
        expect.traffic(cluster, url="http://shop.example/", pods="track=canary", percent=10)
    """
def unschedulable(cluster: Cluster, /, *, pod: str, namespace: str = ..., reason: Any = ..., message: Any = ..., message_contains: Any = ..., message_not_contains: Any = ...) -> None:
    """The scheduler finds no node for the Pod.

    Example:
        expect.unschedulable(cluster, pod="p", message_contains="untolerated taint")
    """
def waiting(cluster: Cluster, value: int, /) -> None:
    """No more orders wait in Redis.

    Example:
        expect.waiting(cluster, 0)
    """
def warning(cluster: Cluster, /, *, of: Output | Mapping[str, Any], message_contains: Any) -> None:
    """The API server sent this warning in response to the last action.

    Example:
        expect.warning(cluster, of=..., message_contains="deprecated")

    `of` is the result of `cluster.kubectl` or `cluster.shell`, or an action as in a goal's `do`, which runs on a
    fork.
    """
def was_cut_off(cluster: Cluster, value: int, /) -> None:
    """This Raft node has been separated from the majority at some time.

    Example:
        expect.was_cut_off(cluster, 1)
    """
def watched(cluster: Cluster, /, *, of: Mapping[str, Any], equals: Sequence[Any]) -> None:
    """A `watch` received exactly these events.

    Example:
        expect.watched(cluster, of=..., equals=[{"type": "ADDED", "name": "a"}])

    `of` is an action as in a goal's `do`, which runs on a fork.
    """
def worker_minutes(cluster: Cluster, value: int, /) -> None:
    """In the next hour, all Pods with the label `app=worker` together run for at most ten minutes.

    Example:
        expect.worker_minutes(cluster, 10)
    """
def works(cluster: Cluster, /, *, kind: str, name: str, namespace: str = ..., prints: str = ..., keeps: str = ..., exactly: bool = ..., completes: bool = ..., only_starts: bool = ..., restarted: bool = ...) -> None:
    """A workload's Pods are ready and stay up, a Job has completed, or a new run of a CronJob completes.

    A Pod may need `completes: true`. `only_starts: true` asks no more than that each program starts. `prints` is a text
    in the logs, or with `exactly: true` a whole log. With `restarted: true`, the Pods have the current variables.
    `keeps` is a folder whose files survive a new Pod.

    Example:
        expect.works(cluster, kind="CronJob", name="report", prints="Done")
    """
