"""The JSON Schema of the cluster configuration in scenarios and tasks (see docs/tasks.md)."""

from k8scourse.scenario.schemas import (
    CONDITION_STATUS,
    COUNT,
    DURATION,
    FLAG,
    INTEGER,
    INTEGER_LIST,
    LABELS,
    MAPPING,
    POSITIVE,
    QUANTITY,
    TEXT,
    TEXT_LIST,
    TRUE,
    choice,
    each,
    either,
    fields,
    list_of,
    mapping_of,
    matching,
    of_type,
)

FILE_CONTENT = either(TEXT, fields("size", size=COUNT), fields("symlink"), fields("tar", tar=LABELS))
_METRIC_FORMS = either(
    fields(
        "kind name trigger",
        "namespace",
        kind=choice("ScaledObject", "ScaledJob"),
        trigger=COUNT,
        value=QUANTITY,
        fails=TRUE,
    ),
    fields("kind name resource value", "namespace", resource=choice("cpu", "memory"), value=QUANTITY),
    fields("kind name metric", "namespace", value=QUANTITY, fails=TRUE),
    fields("external", value=QUANTITY, fails=TRUE),
)
METRIC = {**MAPPING, **_METRIC_FORMS}

_NODE = fields(
    "name",
    "address podCIDR",
    labels=LABELS,
    taints=list_of(matching("^[^=:]+(=[^:]*)?:(NoSchedule|PreferNoSchedule|NoExecute)$")),
    unschedulable=FLAG,
    allocatable=mapping_of(QUANTITY),
    conditions=mapping_of(CONDITION_STATUS),
)
_COMPONENT = choice("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet")
_IMAGE = fields(
    "",
    "user workdir",
    **each("entrypoint cmd shell onbuild", TEXT_LIST),
    **each("env files", LABELS),
    **each("ready ignores_sigterm", FLAG),
    listens=INTEGER_LIST,
    exits=either(INTEGER, fields("code", code=INTEGER, after=DURATION)),
    pull=choice("fails", "private"),
)
_RAFT = fields(
    "nodes",
    nodes=INTEGER_LIST,
    learners=INTEGER_LIST,
    options=fields(
        **each("election_ticks heartbeat_ticks", COUNT), **each("pre_vote check_quorum step_down_on_removal", FLAG)
    ),
    state=mapping_of(fields("term log", **each("term vote commit", COUNT), log=list_of(COUNT))),
)

CLUSTER = fields(
    nodes=either(COUNT, list_of(either(TEXT, _NODE))),
    clock={**TEXT, "format": "date-time"},
    components=list_of(_COMPONENT, uniqueItems=True),
    flags=mapping_of(mapping_of(of_type("string", "integer", "boolean"))),
    feature_gates=mapping_of(FLAG),
    images=mapping_of(_IMAGE),
    metrics=list_of(METRIC),
    program=MAPPING,
    provisioners=TEXT_LIST,
    network_policy=FLAG,
    files=mapping_of(FILE_CONTENT),
    visitors=fields("url", "from", rate={**POSITIVE, "maximum": 100}),
    export=of_type("string", "array"),
    **each("start_delays stop_delays unknown_programs_end", FLAG),
    builds=TEXT_LIST,
    run_effects=list_of(fields("contains", adds=LABELS, removes=TEXT_LIST, touches=TEXT_LIST)),
    etcd=fields(members=COUNT, quota_bytes=COUNT),
    raft=_RAFT,
)
