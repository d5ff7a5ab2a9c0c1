"""Drafts, exams and rules agree on which spellings have the same effect."""

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.checking.effects.commands import Unrunnable, command_form
from k8scourse.checking.effects.comparison import differences
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.facts import facts_of, is_respelled, meets_fact
from k8scourse.checking.effects.model import Aspect, Subject
from k8scourse.checking.effects.notation import constraints, is_same, normalized, permissions_in, selector_text
from k8scourse.checking.rules.diff import diff
from tests.support.checking.manifests import manifest, workload

MANIFEST = """
- {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {MODE: live, file: '{"a": 1}'}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: level}, data: {LEVEL: high}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: budget}, spec: {hard: {cpu: "8"}}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: reader}
  rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: web}
  spec:
    rules: [{http: {paths: [{path: /app, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: report}
  spec:
    schedule: "@hourly"
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            nodeSelector: {disk: fast}
            securityContext: {fsGroup: 7}
            volumes: [{name: scratch, emptyDir: {}}]
            containers:
            - name: main
              image: busybox
              command: [sh, -c, "date; echo 'Hello there' > /out/$MODE"]
              workingDir: /out
              envFrom: [{configMapRef: {name: level}}]
              ports: [{name: http, containerPort: 80}]
              livenessProbe: {tcpSocket: {port: http}}
              resources: {limits: {memory: 1Gi}}
              securityContext: {capabilities: {add: [CHOWN, KILL]}}
              volumeMounts: [{name: scratch, mountPath: /out}]
"""
AFFINITY = """affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
              {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [fast]}]}]}}}"""
SCHEDULES = ('"@hourly"', '"0 * * * *"')
SAME = [
    SCHEDULES,
    ('{"a": 1}', '{"a":1}'),
    ('cpu: "8"', "requests.cpu: 8000m"),
    ("get, list", "list, get"),
    ("/app,", "/app/,"),
    ("nodeSelector: {disk: fast}", AFFINITY),
    ("image: busybox", "image: docker.io/library/busybox:latest"),
    ("[sh, -c, ", "[/bin/sh, -c]\n              args: ["),
    ("date; echo 'Hello there' > /out/$MODE", "date && echo Hello there >/out/${MODE}"),
    ("workingDir: /out", "workingDir: /out/"),
    (
        "envFrom: [{configMapRef: {name: level}}]",
        "env: [{name: LEVEL, valueFrom: {configMapKeyRef: {name: level, key: LEVEL}}}]",
    ),
    ("port: http", "port: 80"),
    ("{memory: 1Gi}", "{memory: 1Gi}, requests: {memory: 1024Mi}"),
    ("CHOWN, KILL", "KILL, CHOWN"),
    ("mountPath: /out", "mountPath: /out/"),
]
DIFFERENT = [
    ('"@hourly"', '"@daily"'),
    ('{"a": 1}', '{"a": 2}'),
    ("get, list", "get"),
    ("pathType: Prefix", "pathType: Exact"),
    ("[sh, ", "[/bin/bash, "),
    ("[sh, ", "[./sh, "),
    ("there' > /out/$MODE", "there > /out/$MODE'"),
    ("/out/$MODE", "'/out/$MODE'"),
    ("date; ", "'date;' "),
    ("Hello there", "Hello  there"),
    ("port: http", "port: 81"),
    ("fsGroup: 7", "fsGroup: 8"),
    ("CHOWN, KILL", "KILL"),
]


@pytest.mark.parametrize(
    ("old", "new"),
    [pytest.param(*pair, marks=pytest.mark.slow if pair is SCHEDULES else ()) for pair in SAME + DIFFERENT],
)
def test_a_draft_an_exam_and_a_rule_agree_on_a_pair_of_spellings(old: str, new: str) -> None:
    assert old in MANIFEST
    cluster = Cluster(nodes=1)
    objects, edited = yaml.safe_load(MANIFEST), yaml.safe_load(MANIFEST.replace(old, new))
    first, second = Design(cluster, objects), Design(cluster, edited)
    [changed] = [obj for obj in edited if obj not in objects]
    before, after = first.find(changed), second.find(changed)
    found = facts_of(second, after)
    verdicts = {
        "draft": all(meets_fact(fact, found.get(fact), value) for fact, value in facts_of(first, before).items()),
        "rule": all(is_respelled(second, before, after, change.path) for change in diff(before, after)),
    }
    if changed["kind"] != "Role":  # An exam compares what all roles grant together.
        verdicts["exam"] = not differences(first, second, objects)
    assert verdicts == dict.fromkeys(verdicts, (old, new) in SAME)


def excused_changes(old_spec: str, new_spec: str) -> set[bool]:
    """Return whether the changes between two Pod specs count as other spellings."""
    manifests = []
    for text in (old_spec, new_spec):
        template = {"metadata": {"labels": {"app": "web"}}, "spec": yaml.safe_load(text)}
        spec = {"selector": {"matchLabels": {"app": "web"}}, "template": template}
        manifests.append({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec})
    design = Design(Cluster(nodes=1))
    old, new = map(design.completed, manifests)
    return {is_respelled(design, old, new, change.path) for change in diff(old, new)}


HARMFUL_PAIRS = {
    "root in both the Pod and the container": (
        "{securityContext: {runAsUser: 7}, containers: [{name: a, image: nginx}]}",
        "{securityContext: {runAsUser: 0}, containers: [{name: a, image: nginx, securityContext: {runAsUser: 0}}]}",
    ),
    "a claim replaced in both the volume and the mount": (
        """{volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, {name: tmp, emptyDir: {}}],
            containers: [{name: a, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]}""",
        """{volumes: [{name: data, emptyDir: {}}, {name: tmp, emptyDir: {}}],
            containers: [{name: a, image: nginx, volumeMounts: [{name: tmp, mountPath: /data}]}]}""",
    ),
    "a protection removed from a container that moves": (
        """containers: [{name: a, image: nginx, securityContext: {readOnlyRootFilesystem: true}},
                        {name: b, image: redis, securityContext: {privileged: false}}]""",
        "containers: [{name: b, image: redis, securityContext: {privileged: false}}, {name: a, image: nginx}]",
    ),
    "a limit removed from a container that moves": (
        """containers: [{name: a, image: nginx, resources: {limits: {cpu: "1", memory: 1Gi}}},
                        {name: b, image: redis, resources: {limits: {cpu: "1"}, requests: {cpu: "1"}}}]""",
        """containers: [{name: b, image: redis, resources: {limits: {cpu: "1"}, requests: {cpu: "1"}}},
                        {name: a, image: nginx, resources: {limits: {cpu: "1"}}}]""",
    ),
    "a mount that propagates": (
        """{volumes: [{name: v, hostPath: {path: /v}}],
            containers: [{name: a, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]}""",
        """{volumes: [{name: v, hostPath: {path: /v}}],
            containers: [{name: a, image: nginx,
              volumeMounts: [{name: v, mountPath: /v, mountPropagation: HostToContainer}]}]}""",
    ),
    "a token with the mode 0": (
        "{automountServiceAccountToken: false, containers: [{name: a, image: nginx}]}",
        """{automountServiceAccountToken: false,
            volumes: [{name: token, projected: {defaultMode: 0, sources: [{serviceAccountToken: {path: token}}]}}],
            containers: [{name: a, image: nginx,
              volumeMounts: [{name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}]}""",
    ),
}


@pytest.mark.parametrize(("old", "new"), HARMFUL_PAIRS.values(), ids=list(HARMFUL_PAIRS))
def test_one_change_does_not_make_another_pass_as_a_spelling(old: str, new: str) -> None:
    assert excused_changes(old, new) == {False}


def test_moving_a_security_context_from_the_pod_to_its_container_is_a_spelling() -> None:
    old = "{securityContext: {runAsUser: 7}, containers: [{name: a, image: nginx}]}"
    new = "{containers: [{name: a, image: nginx, securityContext: {runAsUser: 7}}]}"
    assert excused_changes(old, new) == {True}


def test_a_semicolon_after_echo_differs_where_an_earlier_command_can_fail() -> None:
    guarded = "sh -c 'cp -r /data /backup && echo saved && rm -r /data'"
    assert command_form(guarded) != command_form(guarded.replace("saved &&", "saved;"))
    assert command_form("sh -c 'date && echo go && ls'") == command_form("sh -c 'date; echo go; ls'")


def test_an_echo_into_a_file_can_fail() -> None:
    assert command_form("sh -c 'echo x > /data/f && ls'") != command_form("sh -c 'echo x > /data/f; ls'")


@pytest.mark.parametrize(("resource", "is_alias"), [("secrets", True), ("requests.storage", False)])
def test_the_prefix_count_is_a_spelling_only_for_a_resource_that_is_counted(resource: str, is_alias: bool) -> None:
    plain, prefixed = (
        {"kind": "ResourceQuota", "spec": {"hard": {key: "1"}}} for key in (resource, f"count/{resource}")
    )
    assert (normalized(plain) == normalized(prefixed)) == is_alias


def test_renaming_a_container_or_stating_a_default_propagation_hides_no_spelling() -> None:
    spec = """{volumes: [{name: v, emptyDir: {}}], containers: [
        {name: a, image: redis},
        {name: %s, image: busybox, command: [%s], volumeMounts: [{name: v, mountPath: /v, %s}]}]}"""
    old = spec % ("b", "ls", "")
    assert excused_changes(old, spec % ("b", "ls", "mountPropagation: None")) == {True}
    assert excused_changes(old, spec % ("c", "/bin/ls", "")) == {True, False}  # The name itself is no spelling.
    assert excused_changes(old, spec % ("c", "pwd", "")) == {False}


@pytest.mark.parametrize(
    ("aspect", "name", "value", "same", "different"),
    [
        (Aspect.IMAGE, "", "nginx", ["library/nginx:latest"], ["nginx:1.27", None]),
        (Aspect.COMMAND, "", "ls", ["/bin/ls"], ["pwd", Unrunnable("/bin/ls")]),
        (Aspect.DETAIL, "livenessProbe.command", "ls", ["/bin/ls"], ["pwd"]),
        (Aspect.SETTING, "subdomain", "ls", [], ["/bin/ls", "ls/"]),
        (Aspect.VARIABLE, "app.command", "ls", [], ["/bin/ls"]),
        (Aspect.VARIABLE, "A", '{"a": 1}', [], ['{"a":1}']),
        (Aspect.VARIABLE, "A", "None", [], [None]),
        (Aspect.VARIABLE, "limits.memory", "1Gi", [], ["1024Mi"]),
        (Aspect.CAPACITY, "/data", "1Gi", ["1024Mi"], ["1G"]),
        (Aspect.COMMAND, "", Unrunnable("bash"), [Unrunnable("bash")], ["/bin/bash"]),
        (Aspect.DATA, "a", "1.0", [], ["1.00"]),
        (Aspect.DETAIL, "strategy.rollingUpdate.maxSurge", 0, ["0%"], [1, "1%"]),
        (Aspect.SETTING, "spec.schedule", "* * * * *", ["*/1 * * * *"], ["0-58 * * * *", "never"]),
    ],
)
def test_a_spelling_is_accepted_only_for_its_own_aspect(aspect, name, value, same, different) -> None:
    subject = Subject(aspect, name)
    assert [other for other in same + different if is_same(subject, value, other)] == same
    assert [other for other in same + different if is_same(subject, other, value)] == same


def test_frequent_schedules_that_differ_only_in_december_are_different() -> None:
    assert not is_same(Subject(Aspect.SETTING, "spec.schedule"), "* * * * *", "* * * 1-11 *")


@pytest.mark.parametrize(
    ("kind", "first", "second", "is_equal"),
    [
        ("LimitRange", "limits: [type: Pod, type: Container]", "limits: [type: Container, type: Pod]", True),
        (
            "LimitRange",
            "limits: [{type: Pod, min: b}, {type: Container, min: c}]",
            "limits: [{min: c, type: Container}, {type: Pod, min: b}]",
            True,
        ),
        ("HorizontalPodAutoscaler", "maxReplicas: 1", "maxReplicas: 2", False),
        ("Job", "parallelism: 1", "{parallelism: 1, completions: 1}", True),
        ("Job", "parallelism: 2", "{parallelism: 2, completions: 1}", False),
        (
            "Node",
            "taints: [{key: a, effect: NoExecute}]",
            "taints: [{key: a, effect: NoExecute, timeAdded: now}]",
            True,
        ),
        ("Node", "taints: [{key: a, effect: NoExecute}]", "{}", False),
        ("Ingress", "paths: [pathType: ImplementationSpecific]", "paths: [{path: /, pathType: Prefix}]", True),
        ("Ingress", "paths: [{path: /a, pathType: Prefix}]", "paths: [{path: /b, pathType: Prefix}]", False),
    ],
)
def test_a_default_or_the_order_of_a_set_is_only_notation(kind: str, first: str, second: str, is_equal: bool) -> None:
    one, other = (normalized({"kind": kind, "spec": yaml.safe_load(spec)}) for spec in (first, second))
    assert (one == other) == is_equal


def test_a_role_is_each_of_its_verbs_on_each_of_its_targets() -> None:
    rules = [
        {"verbs": ["get"], "nonResourceURLs": ["/healthz"]},
        {"verbs": ["get", "patch"], "apiGroups": ["apps"], "resources": ["deployments"], "resourceNames": ["web"]},
        {"verbs": ["list"], "apiGroups": [""], "resources": ["pods"]},
    ]
    assert list(permissions_in(rules)) == [
        "get /healthz",
        "get deployments.apps/web",
        "patch deployments.apps/web",
        "list pods",
    ]


@pytest.mark.parametrize(
    ("expression", "text"),
    [
        ("operator: Exists", "a,z=1"),
        ("operator: DoesNotExist", "!a,z=1"),
        ("operator: In, values: [b]", "a=b,z=1"),
        ("operator: In, values: [c, b]", "a in (b,c),z=1"),
        ("operator: NotIn, values: [b]", "a notin (b),z=1"),
    ],
)
def test_a_selector_is_written_as_for_kubectl(expression: str, text: str) -> None:
    assert (
        selector_text(yaml.safe_load(f"{{matchLabels: {{z: '1'}}, matchExpressions: [{{key: a, {expression}}}]}}"))
        == text
    )


def term(key: str, value: str) -> str:
    return f"{{matchExpressions: [{{key: {key}, operator: In, values: [{value}]}}]}}"


REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
LINUX = term("kubernetes.io/os", "linux")
PLATFORM = {"required platform": ["kubernetes.io/os=linux"]}
POD_TERM = f"{{topologyKey: zone, labelSelector: {term('app', 'db')}}}"


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ("{}", {}),
        ("nodeSelector: {kubernetes.io/os: linux, a: b}", {**PLATFORM, "required node labels": ["a=b"]}),
        (f"affinity: {{nodeAffinity: {{{REQUIRED}: {{nodeSelectorTerms: [{LINUX}, {term('a', 'b')}]}}}}}}", PLATFORM),
        (
            f"affinity: {{nodeAffinity: {{{REQUIRED}: {{nodeSelectorTerms: [{{}}, {term('a', 'b')}]}}}}}}",
            {"required node labels": ["a=b"]},
        ),
        (
            f"""affinity: {{nodeAffinity: {{{PREFERRED}: [
                {{weight: 1, preference: {term("a", "b")}}}, {{weight: 2, preference: {term("c", "d")}}}]}}}}""",
            {"preferred node labels": ["c=d", "a=b"]},
        ),
        (
            f"affinity: {{podAffinity: {{{REQUIRED}: [{POD_TERM}]}}}}",
            {"required podAffinity": ["app=db; topologyKey: zone"]},
        ),
        (
            f"affinity: {{podAntiAffinity: {{{PREFERRED}: [{{weight: 1, podAffinityTerm: {POD_TERM}}}]}}}}",
            {"preferred podAntiAffinity": ["app=db; topologyKey: zone"]},
        ),
        (f"topologySpreadConstraints: [{POD_TERM}]", {"topology spread": ["app=db; topologyKey: zone"]}),
    ],
)
def test_each_kind_of_scheduling_constraint_has_its_terms(spec: str, expected: dict[str, list[str]]) -> None:
    assert {name: terms for name, terms in constraints(yaml.safe_load(spec)) if terms} == expected


def test_the_rules_of_a_role_may_be_split() -> None:
    def role(*verb_lists: list[str]) -> set[str]:
        rules = [{"verbs": verbs, "apiGroups": [""], "resources": ["pods"]} for verbs in verb_lists]
        return set(normalized({"kind": "Role", "rules": rules})["rules"])

    assert role(["get", "list"]) == role(["list"], ["get"]) != role(["get"])


def test_a_field_is_no_other_spelling_if_it_is_unchanged_or_the_kind_has_changed() -> None:
    design = Design(Cluster(nodes=1))
    new = design.completed(workload(container="command: [sh]"))
    path = ("spec", "template", "spec", "containers", 0, "command")
    assert is_respelled(design, workload(), new, path)
    assert not is_respelled(design, new, new, path)
    assert not is_respelled(design, workload(kind="DaemonSet"), new, path)


def test_the_order_of_keys_does_not_decide_the_order_of_a_list() -> None:
    first = manifest("LimitRange", "spec: {limits: [{type: Pod, max: {cpu: 1}}, {type: Container, max: {cpu: 2}}]}")
    second = manifest("LimitRange", "spec: {limits: [{max: {cpu: 1}, type: Pod}, {type: Container, max: {cpu: 2}}]}")
    assert normalized(first) == normalized(second)


def test_an_ingress_rule_without_a_path_is_one_for_the_root() -> None:
    ingress = manifest("Ingress", "spec: {rules: [http: {paths: [pathType: ImplementationSpecific]}]}")
    assert normalized(ingress)["spec"]["rules"] == [{"http": {"paths": [{"pathType": "Prefix", "path": "/"}]}}]
