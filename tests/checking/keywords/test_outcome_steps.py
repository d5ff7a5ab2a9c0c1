"""`works` and `responds` judge an object by running it, replacing its Pods and sending requests to it."""

import json

import pytest

from k8scourse import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.keywords.outcome_steps import latest_run, responds, works
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason
from k8scourse.scenario.keywords import NotSimulatedError
from tests.support.checking.answers import create, patch_container, patch_pod, run
from tests.support.checking.contexts import UNKNOWN_SERVER, WEB, code_of, context_after
from tests.support.checking.rules import policy

DEPLOYMENT = {"kind": "Deployment", "name": "web"}
POD = {"kind": "Pod", "name": "tool"}


def pod_spec(*scripts: str, restart: str = "Never") -> dict:
    """Return a Pod spec with one container for each script."""
    containers = [
        {"name": f"c{number}", "image": "busybox", "command": ["sh", "-c", script]}
        for number, script in enumerate(scripts)
    ]
    return {"restartPolicy": restart, "containers": containers}


def tool(*scripts: str, restart: str = "Never") -> str:
    return create("Pod", "tool", json.dumps(pod_spec(*scripts, restart=restart)))


def job(script: str, **more: object) -> str:
    return create("Job", "tool", json.dumps({"template": {"spec": pod_spec(script)}, **more}), "batch/v1")


def cron_job(script: str, **more: object) -> str:
    template = {"spec": {"template": {"spec": pod_spec(script)}, **more}}
    return create("CronJob", "tool", json.dumps({"schedule": "@yearly", "jobTemplate": template}), "batch/v1")


@pytest.mark.parametrize(
    ("answer", "code"),
    [
        ("", None),
        ("kubectl scale deployment web --replicas=0", "not_ready"),
        ("kubectl set image deployment/web nginx=nginx:1.277", "not_ready"),
        (patch_container("livenessProbe: {httpGet: {port: 81}, periodSeconds: 600}"), "probe_unsuccessful"),
    ],
)
def test_a_deployment_works_if_its_latest_pods_are_ready_and_will_stay_so(answer, code):
    assert code_of(works(context_after(WEB, answer), DEPLOYMENT)) == code


@pytest.mark.parametrize(
    ("scripts", "asked", "code"),
    [
        (["sleep 1000"], {}, None),
        (["true"], {}, "not_ready"),
        (["true"], {"completes": True}, None),
        (["false"], {"completes": True}, "not_completed"),
        (["sleep 1000"], {"completes": True}, "not_completed"),
        (["false", "sleep 1000"], {"only_starts": True}, None),
        (["exit 127", "sleep 1000"], {"only_starts": True}, "not_started"),
        (["sleep 1000", "echo It is done; sleep 1000"], {"prints": "done"}, None),
        (["echo It is done; sleep 1000"], {"prints": "failed"}, "text_not_printed"),
        (["echo It is done; sleep 1000"], {"prints": "done", "exactly": True}, "text_not_printed"),
        (["echo 42; sleep 1000"], {"prints": 42, "exactly": True}, None),
    ],
)
def test_a_pod_must_do_what_the_goal_asks_and_no_more(scripts, asked, code):
    assert code_of(works(context_after("", tool(*scripts)), {**POD, **asked})) == code


@pytest.mark.parametrize(
    ("answer", "state"),
    [
        ("kubectl run tool --image=nginx:1.277", "ImagePullBackOff"),
        (create("Pod", "tool", "{nodeSelector: {a: b}, containers: [{name: a, image: nginx}]}"), "Pending"),
        (tool("true", "exit 127", restart="OnFailure"), "Error"),
    ],
)
def test_a_pod_that_cannot_run_has_not_started(answer, state):
    found = works(context_after("", answer), {**POD, "only_starts": True}).found
    assert (found.code, found.facts["state"]) == ("not_started", state)


@pytest.mark.parametrize(("seconds", "code"), [(59, "keeps_restarting"), (60, None)])
def test_a_restart_counts_for_one_minute(seconds, code):
    context = context_after("", tool("sleep 100", "sleep 1000", restart="Always"))
    context.backend.cluster.run(f"{95 + seconds}s")
    assert code_of(works(context, POD)) == code


@pytest.mark.parametrize(
    ("kind", "answer", "code"),
    [
        ("Job", job("echo done"), None),
        ("Job", job("echo done; sleep 60"), "not_completed"),
        ("Job", job("echo done; sleep 60", suspend=True), "not_completed"),
        ("Job", job("echo done; sleep 60", backoffLimit=0) + "; sleep 1; kubectl delete pods --all", "not_completed"),
        ("Job", job("echo done", ttlSecondsAfterFinished=0), None),
        ("Job", job("echo other", ttlSecondsAfterFinished=0), "text_not_printed"),
        ("CronJob", cron_job("echo done", ttlSecondsAfterFinished=0), None),
        ("CronJob", cron_job("echo done; sleep 590"), None),
        ("CronJob", cron_job("echo done; sleep 610"), "not_completed"),
        ("CronJob", cron_job("echo done; false", backoffLimit=0), "not_completed"),
    ],
)
def test_a_job_must_have_completed_and_a_cron_job_gets_ten_minutes_for_a_new_run(kind, answer, code):
    assert code_of(works(context_after("", answer), {"kind": kind, "name": "tool", "prints": "done"})) == code


def test_a_job_whose_pod_has_printed_is_not_run_again():
    answer = "\n".join(
        [
            "kubectl create configmap settings --from-literal=TEXT=done",
            create("Job", "tool", READS_SETTINGS, "batch/v1"),
            "sleep 5; kubectl delete configmap settings",
        ]
    )
    assert works(context_after("", answer), {"kind": "Job", "name": "tool", "prints": "done"}) is None


READS_SETTINGS = """
template:
  spec:
    restartPolicy: Never
    containers: [{name: a, image: busybox, command: [env], envFrom: [configMapRef: {name: settings}]}]
"""
CONFIGURED = f"""kubectl create configmap settings --from-literal=MODE=test
{WEB}
kubectl set env deployment/web --from=configmap/settings"""
CHANGE = "kubectl patch configmap settings -p 'data: {MODE: live}'"


@pytest.mark.parametrize(
    ("answer", "asked", "code"),
    [
        (CHANGE, {}, None),
        (CHANGE, {"restarted": True}, "variable_stale"),
        (f"{CHANGE}; kubectl rollout restart deployment web", {"restarted": True}, None),
        ("kubectl expose deployment web --name=newer --port=80", {"restarted": True}, None),
    ],
)
def test_a_pod_has_an_earlier_variable_until_it_is_replaced(answer, asked, code):
    assert code_of(works(context_after(CONFIGURED, answer), {**DEPLOYMENT, **asked})) == code


def with_volume(volume: str, mount: str = "") -> str:
    """Return a Pod spec in which only the second container mounts a volume at /data."""
    return f"""
    volumes: [{{name: data, {volume}}}]
    containers:
    - {{name: helper, image: busybox, command: [sleep, infinity]}}
    - {{name: nginx, image: nginx, volumeMounts: [{{name: data, mountPath: /data, {mount}}}]}}
    """


@pytest.mark.parametrize(
    ("spec", "code"),
    [
        (with_volume("hostPath: {path: /data}"), None),
        (with_volume("hostPath: {path: /data}", "readOnly: true"), "path_not_writable"),
        (with_volume("emptyDir: {}"), "file_not_kept"),
    ],
)
@pytest.mark.parametrize("target", [DEPLOYMENT, POD], ids=["Deployment", "Pod"])
def test_a_file_is_kept_if_a_new_pod_on_the_same_node_finds_it(target, spec, code):
    answer = create("Pod", "tool", spec) if target is POD else patch_pod(spec)
    assert code_of(works(context_after(WEB, answer), {**target, "keeps": "/data"})) == code


def test_every_pod_must_be_able_to_write_the_file():
    answer = f"""{patch_pod(with_volume("emptyDir: {}"))}; kubectl scale deployment web --replicas=2; sleep 60
    kubectl exec deploy/web -c nginx -- mkdir /data/orders"""
    assert code_of(works(context_after(WEB, answer), {**DEPLOYMENT, "keeps": "/data/orders"})) == "path_not_writable"


def test_a_file_is_not_kept_if_no_new_pod_can_look_for_it():
    answer = f"{patch_pod(with_volume('hostPath: {path: /data}'))}; sleep 60; kubectl create quota none --hard=pods=0"
    assert code_of(works(context_after(WEB, answer), {**DEPLOYMENT, "keeps": "/data"})) == "file_not_kept"


def test_a_missing_object_does_not_work():
    found = works(context_after(WEB), POD).found
    assert not isinstance(found, FailureReason)
    assert (found.kind, found.name) == ("Pod", "tool")


SITES = f"""{WEB}
kubectl create deployment shop --image=nginx --replicas=2
kubectl expose deployment shop --port=80
kubectl create deployment idle --image=nginx --replicas=0
for pod in $(kubectl get pods -l app=shop -o name); do
  kubectl exec $pod -- sh -c 'echo Open today > /usr/share/nginx/html/index.html'
done
"""
SHOP = {"url": "http://shop", "workloads": ["Deployment/shop"]}


@pytest.mark.parametrize(
    ("asked", "code"),
    [
        ({}, None),
        ({"url": "http://shop:81"}, "request_unanswered"),
        ({"url": "http://web"}, "request_misrouted"),
        ({"url": "http://web", "workloads": ["Deployment/gone", "Deployment/web", "Deployment/shop"]}, None),
        ({"external": True}, "request_unanswered"),
        ({"url": "http://POD:80"}, None),
        ({"url": "http://POD:81"}, "request_unanswered"),
        ({"url": "http://POD:80", "workloads": ["Deployment/idle"]}, "request_unanswered"),
        ({"status": 200}, None),
        ({"url": "http://shop/missing"}, None),
        ({"url": "http://shop/missing", "status": 200}, "request_status"),
        ({"page": "Open"}, None),
        ({"page": "Closed"}, "request_other_page"),
        ({"page": "Open", "exactly": True}, "request_other_page"),
        ({"page": "Open today", "exactly": True}, None),
        ({"own_page": True}, None),
        ({"url": "http://web", "workloads": ["Deployment/web"]}, None),
        ({"url": "http://web", "workloads": ["Deployment/web"], "own_page": True}, "request_other_page"),
    ],
)
def test_a_request_must_reach_the_named_workload_and_get_the_stated_response(asked, code):
    assert code_of(responds(context_after(SITES), {**SHOP, **asked})) == code


@pytest.mark.parametrize("position", ["head", "tail"])
@pytest.mark.parametrize("url", ["http://shop", "http://POD:80"])
def test_every_pod_behind_a_service_must_serve_the_page(url, position):
    one_pod = f"$(kubectl get pods -l app=shop -o name | {position} -n 1)"
    context = context_after(SITES, f"kubectl exec {one_pod} -- sh -c 'echo Closed > /usr/share/nginx/html/index.html'")
    assert code_of(responds(context, {**SHOP, "url": url, "page": "Open"})) == "request_other_page"


def test_only_the_host_of_a_url_stands_for_a_pod():
    context = context_after(WEB, "kubectl exec deploy/web -- touch /usr/share/nginx/html/POD")
    assert responds(context, {"url": "http://POD:80/POD", "workloads": ["Deployment/web"], "status": 200}) is None


def test_the_status_of_an_unknown_program_is_not_guessed():
    context = context_after(UNKNOWN_SERVER)
    argument = {"url": "http://web", "workloads": ["Deployment/web"]}
    assert responds(context, argument) is None
    with pytest.raises(NotSimulatedError):
        responds(context, {**argument, "status": 200})


def test_a_new_pod_gets_time_to_start_and_stays_on_the_node_with_the_file():
    cluster = Cluster(nodes=2, start_delays=True)
    preference = "{weight: 100, preference: {matchExpressions: [{key: fast, operator: Exists}]}}"
    affinity = f"affinity: {{nodeAffinity: {{preferredDuringSchedulingIgnoredDuringExecution: [{preference}]}}}}"
    script = f"kubectl cordon n2; {WEB}; {patch_pod(with_volume('hostPath: {path: /data}') + affinity)}; sleep 90"
    run(cluster, f"{script}; kubectl uncordon n2; kubectl label node n2 fast=yes")
    assert works(ScenarioContext(AnswerBackend(cluster)), {**DEPLOYMENT, "keeps": "/data"}) is None


def test_a_policy_that_drops_the_request_leaves_it_unanswered_and_a_pending_pod_gets_none():
    assert code_of(responds(context_after(SITES, policy(policyTypes=["Ingress"])), SHOP)) == "request_unanswered"
    context = context_after(SITES, "kubectl cordon n1; kubectl scale deployment shop --replicas=3")
    assert responds(context, {**SHOP, "url": "http://POD:80"}) is None


def test_a_redirect_of_the_ingress_controller_reaches_no_pod():
    redirect = "--annotation=nginx.ingress.kubernetes.io/permanent-redirect=http://new.example"
    ingress = f"kubectl create ingress web --class=nginx --rule='web.example/*=web:80' {redirect}"
    argument = {"url": "http://web.example/", "workloads": ["Deployment/web"], "external": True}
    assert code_of(responds(context_after(WEB, ingress, "ingress-nginx"), argument)) == "request_unanswered"


def test_a_failed_attempt_of_an_init_container_that_has_since_completed_is_no_restart():
    spec = """
    volumes: [{name: v, emptyDir: {}}]
    containers: [{name: a, image: nginx}]
    initContainers:
    - name: b
      image: busybox
      command: [sh, -c, "ls /v/tried || { touch /v/tried; false; }"]
      volumeMounts: [{name: v, mountPath: /v}]
    """
    assert works(context_after("", create("Pod", "tool", spec) + "; sleep 20"), POD) is None


def test_the_test_run_of_a_cron_job_does_not_compete_with_its_scheduled_runs():
    setup = "kubectl create cronjob tool --image=busybox --schedule='* * * * *' -- sleep 100"
    cluster = context_after(setup).backend.cluster
    fork, _ = latest_run(cluster, cluster.get("cronjob", "tool"))
    assert len(fork.list("jobs")) == 1
