"""The task `capstone/ship-it` accepts any design that does the job, and says why another one does not."""

import re
from base64 import b64encode

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task
from k8scourse.course import Attempt
from k8scourse.course.project.finale_report import reference_files
from k8scourse.shop.packages import Package
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.variants import SELF_STUDY, substitute_variables

TASK = find_task("capstone/ship-it")
SEEDS = {"guestbook": SELF_STUDY, "shortener": "a", "reports": "b"}
DOCKERFILE = "app/Dockerfile"
APP = "k8s/app.yaml"
DATA = "k8s/data.yaml"

PASSWORD = r"valueFrom:\n +secretKeyRef:\n +name: admin\n +key: password"
PROBE = r"readinessProbe:\n +httpGet:\n.*\n.*"
CLAIM = r"persistentVolumeClaim:\n +claimName: data"
ONE_REPLICA = (APP, "replicas: 2", "replicas: 1")
DISK = (DATA, r"  storageClassName: shared\n  accessModes: .*", "  accessModes: [ReadWriteOnce]")
LIVENESS = "livenessProbe: {httpGet: {path: $(health), port: $(port)}}"


def in_pod(text):
    return APP, "      containers:", f"      {text}\n      containers:"


def in_container(text):
    return APP, "          envFrom:", f"          {text}\n          envFrom:"


def added(path, text):
    return path, r"\Z", text


# Each design is a program, and edits of its reference files: the path, a pattern and its replacement.
WORKING = {
    "one replica with a TCP probe": (
        "guestbook",
        ONE_REPLICA,
        (APP, PROBE, "readinessProbe: {tcpSocket: {port: $(port)}}"),
    ),
    "the default directory, without a ConfigMap": (
        "guestbook",
        (APP, r" +envFrom:\n.*\n.*\n", ""),
        (APP, "mountPath: /data", "mountPath: $(directory)/guestbook"),
    ),
    "a root image that the Pod runs as another user": (
        "guestbook",
        (DOCKERFILE, ":nonroot", ""),
        in_pod("securityContext: {runAsUser: 1234, runAsNonRoot: true}"),
        in_container("securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}"),
    ),
    "a disk, with each new Pod beside the old one": (
        "guestbook",
        ONE_REPLICA,
        DISK,
        in_pod("securityContext: {fsGroup: 65532}"),
        in_pod(
            "affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
            "[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}"
        ),
    ),
    "an image from the registry, with libraries beside the package": (
        "guestbook",
        (APP, "image: guestbook:1.0", "image: registry.internal/inn/guestbook:v7"),
        (DOCKERFILE, r"/libraries /libraries\n.*\n.*", "/libraries .\nCOPY . ."),
        (DOCKERFILE, "ENTRYPOINT .*", 'CMD ["-m", "guestbook"]'),
    ),
    "a StatefulSet with a disruption budget": (
        "guestbook",
        (APP, "kind: Deployment", "kind: StatefulSet"),
        added(
            "k8s/budget.yaml",
            "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, "
            "spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}",
        ),
    ),
    "Redis with a password and a network policy": (
        "shortener",
        (APP, "          env:", "          env:\n            - {name: REDIS_PASSWORD, valueFrom: "
         "{secretKeyRef: {name: admin, key: password}}}"),
        (DATA, "args: .*", 'args: [--requirepass, "$(P)"]\n          env: [{name: P, valueFrom: '
         "{secretKeyRef: {name: admin, key: password}}}]"),
        added(
            "k8s/policy.yaml",
            "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: redis}, spec: {podSelector: "
            "{matchLabels: {app: redis}}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]}}",
        ),
    ),
    "a probe of the front page, a named port and three replicas": (
        "shortener",
        (APP, "replicas: 2", "replicas: 3"),
        (APP, PROBE, "readinessProbe: {httpGet: {path: /, port: http}}"),
        in_container("ports: [{name: http, containerPort: $(port)}]"),
        (APP, r"targetPort: \d+", "targetPort: http"),
    ),
    "a startup probe and a liveness probe": (
        "reports",
        (APP, PROBE, "startupProbe: {httpGet: {path: $(health), port: $(port)}, failureThreshold: 12}"),
        in_container(LIVENESS),
    ),
    "commands in the manifests, and a job every hour": (
        "reports",
        (DOCKERFILE, "ENTRYPOINT .*", ""),
        in_container("args: [-m, reports]"),
        (DATA, r"args: \[nightly\]", "command: [python3, -m, reports, nightly]"),
        (DATA, "0 3 ", "0 * "),
    ),
}  # fmt: skip

# These also have the goal that fails, and a fact that Check must name.
BROKEN = {
    "the shop's port": ("online", "8080", "guestbook", (APP, r"targetPort: \d+", "targetPort: 8080")),
    "no PYTHONPATH": ("online", "cheroot", "guestbook", (DOCKERFILE, "ENV .*", "")),
    "Redis on localhost": ("online", "localhost", "shortener", (APP, r" +envFrom:\n.*\n.*\n", "")),
    "a liveness probe during the slow start": ("online", "liveness", "reports", in_container(LIVENESS)),
    "a disk that only root can write to": ("data", "Permission denied", "guestbook", ONE_REPLICA, DISK),
    "Redis without a claim": ("data", "emptyDir", "shortener", (DATA, CLAIM, "emptyDir: {}")),
    "a job without the volume": ("data", "No such file", "reports", (DATA, r"volumeMounts:\n.*\n.*", "")),
    "the password in the manifest": ("password", APP, "guestbook", (APP, PASSWORD, "value: tulip-$(secret)")),
    "the debug image": ("break-in", "sh`", "guestbook", (DOCKERFILE, ":nonroot", ":debug-nonroot")),
    "no readiness probe": ("release", "readiness", "reports", (APP, PROBE, "")),
    "edited source": ("online", "guestbook/__main__.py", "guestbook", added("app/guestbook/__main__.py", "# Mine")),
    "a shell as the main process": (
        "online", "/bin/sh", "guestbook",
        (DOCKERFILE, "gcr.io.*", "python:3.13-slim"), (DOCKERFILE, "ENTRYPOINT .*", "CMD python -m guestbook"),
    ),
    "a directory on the node": ("data", "hostPath", "guestbook", ONE_REPLICA,
        (APP, CLAIM, "hostPath: {path: /book, type: DirectoryOrCreate}"), (DOCKERFILE, ":nonroot", "")),
    "a weekly job": ("data", "0 3 * * 0", "reports", (DATA, r"0 3 \* \* \*", "0 3 * * 0")),
    "another password": ("password", "$(prefix)_PASSWORD", "guestbook", (APP, PASSWORD, "value: hunter2")),
    "a disk that two nodes need": ("release", "Multi-Attach", "guestbook", ONE_REPLICA, DISK,
        in_pod("securityContext: {fsGroup: 65532}")),
    "the shop under the program's title": ("online", "`web`", "shortener",
        (APP, "shortener:1.0", "photo-shop:1.0"), (APP, PROBE, ""), (APP, r"targetPort: \d+", "targetPort: 8080"),
        (APP, "          env:", "          env:\n            - {name: SHOP_TITLE, value: Snip}")),
    "no hook": ("release", "stopped", "shortener", (APP, r"lifecycle:\n.*\n.*\n.*", "")),
    "no Ingress": ("online", "$(domain).example", "guestbook", (APP, r"(?s)---\napiVersion: networking.*", "")),
}  # fmt: skip


def cases(designs):
    """Only the first design is checked on every change."""
    return [pytest.param(name, marks=pytest.mark.long if index else ()) for index, name in enumerate(designs)]


def attempt_with(folder, program, *edits):
    attempt = Attempt.open(TASK.id, folder, seed=SEEDS[program])
    files = attempt.session.files.texts() | reference_files(TASK, attempt.variant)
    for path, pattern, text in edits:
        replacement = substitute_variables(text, attempt.variant.values)
        files[path], count = re.subn(pattern, replacement, files.get(path, ""), count=1)
        assert count, pattern
    for path, text in files.items():
        attempt.write(path, text)
    return attempt


def failures(result):
    return {goal.id: str(goal.diagnosis) for goal in result.goals if goal.verdict == "failed"}


def test_the_lessons_seeds_select_all_programs():
    assert [TASK.variant(seed).values["program"]["name"] for seed in SEEDS.values()] == list(SEEDS)


@pytest.mark.slow
@pytest.mark.parametrize("program", SEEDS)
def test_the_reference_ships_each_program(tmp_path, program):
    assert attempt_with(tmp_path, program).check().complete


@pytest.mark.slow
@pytest.mark.parametrize("name", cases(WORKING))
def test_a_design_that_does_the_job_passes(tmp_path, name):
    result = attempt_with(tmp_path, *WORKING[name]).check(diagnoses=True)
    assert result.complete, (failures(result), result.problem, result.notes)


@pytest.mark.slow
@pytest.mark.parametrize("name", cases(BROKEN))
def test_a_broken_design_fails_for_its_own_reason(tmp_path, name):
    goal, fact, *design = BROKEN[name]
    attempt = attempt_with(tmp_path, *design)
    failed = failures(attempt.check(diagnoses=True))
    assert next(iter(failed), None) == goal
    assert substitute_variables(fact, attempt.variant.values) in failed[goal]


@pytest.mark.slow
@pytest.mark.parametrize("program", SEEDS)
def test_the_request_in_the_readme_is_accepted(tmp_path, program):
    attempt = attempt_with(tmp_path, program)
    [request] = re.findall("`(curl .*?)`", attempt.session.files.texts()["app/README.md"])
    attempt.run(f"docker build -t {program}:1.0 app; kubectl apply -f k8s/")
    attempt.run("kubectl run client --image=curlimages/curl:8.11.1 -- sleep infinity; sleep 90")
    output = attempt.run(f"kubectl exec client -- {request.replace('HOST', 'web')} -so /dev/null -w '%{{http_code}}'")
    assert output.stdout.strip() == "303"


@pytest.mark.long
def test_a_secret_among_the_manifests_gives_the_password_away(tmp_path):
    data = b64encode(b"my-own-password").decode()
    secret = f"{{apiVersion: v1, kind: Secret, metadata: {{name: admin}}, data: {{password: {data}}}}}"
    attempt = attempt_with(tmp_path, "guestbook", added("k8s/secret.yaml", secret))
    assert "k8s/secret.yaml" in failures(attempt.check(diagnoses=True))["password"]


@pytest.mark.slow
def test_a_handout_takes_its_own_files_and_not_those_of_another_learner(tmp_path):
    own, other = (TASK.variant(seed) for seed in ("13", "14"))
    assert own.values["program"] == other.values["program"]
    handout = parse_handout(serialize_handout(TASK, own))
    attempt = Attempt(handout, handout.variant(handout.raw["variant"]), tmp_path)
    for variant, points in ((other, 0), (own, TASK.points)):
        for path, text in reference_files(TASK, variant).items():
            attempt.write(path, text)
        assert attempt.check().earned == points
    assert check_answer(TASK, own, attempt.answers()).complete


@pytest.mark.parametrize("key", ["name", "port", "health_path", "delay", "prefix", "directory", "host"])
def test_an_assignment_cannot_put_code_into_the_source_or_the_scripts(key):
    values = TASK.instance(TASK.variant(SELF_STUDY)).config["program"]
    with pytest.raises(ValueError, match=key):
        Package({**values, key: f'{values[key]}"; rm -rf ~; "'})


@pytest.mark.slow
@pytest.mark.parametrize(
    "edit", [(APP, r"targetPort: \d+", "targetPort: 8080"), (APP, PROBE, "readinessProbe: {tcpSocket: {port: 8080}}")]
)
def test_check_names_a_wrong_port_but_not_the_right_one(tmp_path, edit):
    attempt = attempt_with(tmp_path, "guestbook", edit)
    text = failures(attempt.check(diagnoses=True))["online"]
    assert "8080" in text
    assert str(attempt.variant.values["port"]) not in text
