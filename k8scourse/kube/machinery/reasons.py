"""The codes of the reasons that components record.

Each has its words in analysis/reasons/words.yaml, and a predicate in tests/analysis/reasons/predicates.py.
"""

from collections.abc import Iterable
from enum import StrEnum, auto
from itertools import islice
from typing import Any

from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.journal import Reason, Subject

MAX_AWAITED = 20
"""A workload can wait for thousands of Pods, and a few are enough to explain it."""


def subject_of(obj: Object) -> Subject:
    """Return the kind, namespace and name of an object."""
    metadata = obj["metadata"]
    return obj["kind"], metadata.get("namespace", ""), metadata["name"]


def reason_for(
    obj: Object,
    code: str,
    /,
    *causes: Reason | None,
    awaits: Iterable[Subject] = (),
    until: int | None = None,
    **facts: Any,
) -> Reason:
    """Return a reason about *obj*. `Reason` explains the arguments, and a cause that is None is left out."""
    return Reason(code, subject_of(obj), facts, tuple(filter(None, causes)), tuple(islice(awaits, MAX_AWAITED)), until)


class Code(StrEnum):
    """What a reason says."""

    # The API server, and clients
    SYNC_FAILED = auto()
    FINALIZERS_REMAIN = auto()
    REQUEST_REJECTED = auto()
    REQUEST_FORBIDDEN = auto()
    ESCALATION_REFUSED = auto()
    EVICTION_REFUSED = auto()
    KIND_UNKNOWN = auto()
    METRIC_SET = auto()
    METRIC_UNSET = auto()
    MESSAGES_DELIVERED = auto()
    NO_QUORUM = auto()
    ETCD_FULL = auto()
    ETCD_RESTORED = auto()
    MEMBER_CHANGE_REFUSED = auto()
    MEMBER_CHANGED = auto()

    # RBAC
    SUBJECT_KIND_DIFFERS = auto()
    SUBJECT_ELSEWHERE = auto()
    GROUP_NOT_COVERED = auto()
    VERB_NOT_COVERED = auto()
    SUBRESOURCE_NOT_COVERED = auto()
    NAMESPACE_NOT_COVERED = auto()
    ROLE_MISSING = auto()
    NAME_NOT_COVERED = auto()
    REQUEST_HAS_NO_NAME = auto()
    NO_RULE_MATCHES = auto()
    NO_BINDING = auto()

    # The scheduler
    SCHEDULED = auto()
    UNSCHEDULABLE = auto()
    SCHEDULER_SUMMARY = auto()
    NODE_CORDONED = auto()
    NODE_TAINTED = auto()
    NODE_TOO_FULL = auto()
    NODE_LACKS_LABEL = auto()
    NODE_FAILS_AFFINITY = auto()
    HOST_PORT_TAKEN = auto()
    VOLUME_ELSEWHERE = auto()
    NODE_FILTERED = auto()
    CLAIM_MISSING = auto()
    CLAIM_TAKEN = auto()
    AWAITS_VOLUMES = auto()
    BINDING_FAILED = auto()
    OTHER_SCHEDULER = auto()
    SCHEDULING_GATED = auto()
    SCHEDULER_IGNORES = auto()
    PREEMPTED = auto()

    # The kubelet: before a container starts
    REJECTED_BY_KUBELET = auto()
    REJECTION_POSTPONED = auto()
    SANDBOX_FAILED = auto()
    MOUNT_FAILED = auto()
    VOLUME_NOT_ATTACHED = auto()
    CONTAINER_CREATING = auto()
    IMAGE_PULLING = auto()
    IMAGE_UNKNOWN = auto()
    IMAGE_TAG_UNKNOWN = auto()
    IMAGE_PRIVATE = auto()
    IMAGE_NAME_INVALID = auto()
    IMAGE_NEVER_PULLED = auto()
    CONTAINER_NOT_CREATED = auto()
    SETTINGS_MISSING = auto()
    START_FAILED = auto()
    IMAGE_REMOVED = auto()

    # The kubelet: running containers
    INIT_RUNNING = auto()
    INIT_IS_SERVER = auto()
    POST_START_RUNNING = auto()
    POST_START_FAILED = auto()
    PROBE_PENDING = auto()
    PROBE_FAILED = auto()
    PROBE_TOO_EARLY = auto()
    KILLED_BY_PROBE = auto()
    REQUEST_FAILS = auto()
    SEARCH_DOMAINS_FAIL = auto()
    SETTINGS_OUTDATED = auto()
    CONTAINER_OUTLIVES_TASK = auto()

    # The kubelet: exits and restarts
    CONTAINER_FAILED = auto()
    CONTAINER_FINISHED = auto()
    OUT_OF_MEMORY = auto()
    IMAGE_CHANGED = auto()
    RESTART_DELAYED = auto()
    RESTARTED = auto()
    RESTART_LOOP = auto()
    RESTARTED_WITH_IMAGE = auto()
    EVICTED_BY_KUBELET = auto()
    POD_DEADLINE_EXCEEDED = auto()
    POD_STOPPING = auto()
    PRE_STOP_FAILED = auto()
    GRACE_PERIOD_OVER = auto()
    POD_STOPPED = auto()

    # Nodes
    NODE_POWERED_OFF = auto()
    KUBELET_DISCONNECTED = auto()
    POD_UNATTENDED = auto()
    NODE_MISSING = auto()
    DELETION_UNCONFIRMED = auto()
    HEARTBEAT_MISSED = auto()
    NODE_NOT_READY = auto()
    TAINTS_FOLLOW_CONDITIONS = auto()
    TAINT_NOT_TOLERATED = auto()
    TOLERATION_EXPIRED = auto()
    EVICTION_SCHEDULED = auto()
    EVICTION_LOOP = auto()
    TAINT_TOLERATED = auto()
    NEVER_SCHEDULED = auto()
    TOO_MANY_FINISHED = auto()
    NODE_OUT_OF_SERVICE = auto()
    NODE_DELETED = auto()

    # Workloads
    PODS_NOT_READY = auto()
    POD_REFUSED = auto()
    SCALED_TO_ZERO = auto()
    TOO_FEW_PODS = auto()
    TOO_MANY_PODS = auto()
    POD_LOST = auto()
    CHEAPEST_PODS = auto()
    ADOPTED = auto()
    RELEASED_BY_OWNER = auto()
    FIRST_REPLICA_SET = auto()
    TEMPLATE_CHANGED = auto()
    REPLICA_SET_LOST = auto()
    DEPLOYMENT_RESIZED = auto()
    NEW_PODS_COMPLETE = auto()
    SURGE_ALLOWS = auto()
    ENOUGH_AVAILABLE = auto()
    OLD_PODS_UNAVAILABLE = auto()
    RECREATE_STOPS = auto()
    RECREATE_STARTS = auto()
    HISTORY_LIMIT = auto()
    ROLLOUT_WAITS = auto()
    RECREATE_WAITS = auto()
    ROLLOUT_PAUSED = auto()
    ROLLOUT_OVERDUE = auto()
    ORDINAL_MISSING = auto()
    ORDINAL_FINISHED = auto()
    ORDINAL_SURPLUS = auto()
    ORDINAL_OUTDATED = auto()
    ORDINAL_NOT_READY = auto()
    ORDINAL_TERMINATING = auto()
    ORDINAL_BLOCKS_UPDATE = auto()
    ORDINAL_LACKS_CLAIM = auto()
    NODE_NEEDS_DAEMON = auto()
    DAEMON_UNWANTED = auto()
    DAEMON_SURGES = auto()
    DAEMON_OUTDATED = auto()
    DAEMON_NOT_TOLERATED = auto()
    DAEMON_SELECTS_NO_NODE = auto()
    JOB_RUNNING = auto()
    JOB_SUSPENDED = auto()
    JOB_BACKS_OFF = auto()
    JOB_FAILED = auto()
    JOB_OVER = auto()
    JOB_STOPS_PODS = auto()
    TTL_EXPIRED = auto()
    RUN_DUE = auto()
    RUN_REPLACED = auto()
    JOB_HISTORY_LIMIT = auto()
    RUN_POSTPONED = auto()
    RUN_MISSED = auto()
    SCHEDULE_SUSPENDED = auto()
    SCHEDULE_INVALID = auto()
    FIRST_RUN_NOT_DUE = auto()
    SCHEDULE_FOLLOWED = auto()
    BUDGET_EXHAUSTED = auto()
    BUDGET_SELECTS_NO_POD = auto()

    # Garbage collection
    OWNER_GONE = auto()
    OWNER_WAITS = auto()
    OWNER_ELSEWHERE = auto()
    OWNER_MISMATCH = auto()
    OWNER_UID_DIFFERS = auto()
    ANOTHER_OWNER_REMAINS = auto()
    ORPHANED = auto()
    DEPENDENTS_ORPHANED = auto()
    DEPENDENTS_GONE = auto()
    DEPENDENTS_REMAIN = auto()
    OWNER_KIND_UNKNOWN = auto()
    OWNER_IS_NAMESPACED = auto()
    NAMESPACE_DELETED = auto()
    NAMESPACE_EMPTY = auto()
    CONTENT_REMAINS = auto()

    # Volumes
    BOUND_AS_BEST_MATCH = auto()
    BOUND_BY_NAME = auto()
    BOUND_AS_RESERVED = auto()
    BOUND_AS_PREPARED = auto()
    PROVISIONED = auto()
    VOLUME_MISMATCH = auto()
    AWAITS_CONSUMER = auto()
    CONSUMER_BYPASSED_SCHEDULER = auto()
    CLAIM_HAS_NO_CLASS = auto()
    CLASS_MISSING = auto()
    CLASS_IS_STATIC = auto()
    STATIC_VOLUMES_UNFIT = auto()
    AWAITS_PROVISIONER = auto()
    PROVISIONING_FAILED = auto()
    AWAITS_RESYNC = auto()
    NAMED_VOLUME_MISSING = auto()
    NAMED_VOLUME_UNFIT = auto()
    VOLUME_LOST = auto()
    ATTACHED_ELSEWHERE = auto()
    CLAIM_IN_USE = auto()
    VOLUME_IN_USE = auto()
    ATTRIBUTES_CLASS_IN_USE = auto()
    CLAIM_GONE = auto()
    VOLUME_RECLAIMED = auto()
    VOLUME_RETAINED = auto()
    AWAITS_DELETER = auto()
    RECLAIM_FAILED = auto()

    # Services and gateways
    SELECTS_NO_POD = auto()
    NO_POD_READY = auto()
    PORT_NAME_UNKNOWN = auto()
    GATEWAY_REJECTS = auto()
    GATEWAY_CANNOT_RESOLVE = auto()

    # Traced requests
    NO_ENDPOINTS = auto()
    NO_SELECTOR = auto()
    SERVICE_LACKS_PORT = auto()
    HEADLESS_PORT = auto()
    ENDPOINT_STALE = auto()
    POLICY_DROPS = auto()
    POLICY_DROPS_DNS = auto()
    FAILS_BEHIND_POLICY = auto()
    SERVER_POWERED_OFF = auto()
    NO_CONTAINER_RUNS = auto()
    PORT_CLOSED = auto()
    SERVER_STARTING = auto()
    LISTENS_ON_LOCALHOST = auto()
    SERVER_ERROR = auto()
    PAGE_ERROR = auto()
    DNS_UNAVAILABLE = auto()
    NAME_NOT_RESOLVED = auto()
    ERROR_RESPONSE = auto()
    REQUEST_STOPPED = auto()

    # Autoscalers
    HPA_SCALES = auto()
    HPA_HOLDS = auto()
    HPA_SATISFIED = auto()
    HPA_DISABLED = auto()
    HPA_AWAITS_METRICS = auto()
    HPA_FAILS = auto()
    SCALER_REJECTED = auto()
    TRIGGER_FAILS = auto()
    ACTIVATED = auto()
    DEACTIVATED = auto()
    NEVER_ACTIVE = auto()
    BELOW_MINIMUM = auto()
    HPA_IN_CONTROL = auto()
    NOTHING_TO_SCALE = auto()
    IDLE_AT_ZERO = auto()
    BELOW_ACTIVATION = auto()
    COOLING_DOWN = auto()
    SCALING_PAUSED = auto()
    DIRECTION_PAUSED = auto()
    JOBS_FOR_QUEUE = auto()
    ENOUGH_JOBS = auto()
    JOBS_FINISHING = auto()
    NO_WORK = auto()

    # A copy of a real cluster
    OBSERVED_CRASH = auto()
    OBSERVED_WAITING = auto()
    OBSERVED_UNREADY = auto()
    OBSERVED_FAILURE = auto()
    OBSERVED_TERMINATING = auto()
    OBSERVED_UNSCHEDULABLE = auto()
    REPAIR_UNKNOWN = auto()
    METRICS_NOT_EXPORTED = auto()
