"""Programs in containers that exit or send network requests."""

import pytest

from k8scourse import Cluster

WAITS = """
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  initContainers:
  - {name: wait, image: "busybox:1.36", command: [sh, -c, "%s"]}
  containers: [{name: main, image: "nginx:1.27"}]
"""


@pytest.fixture
def cluster() -> Cluster:
    return Cluster(nodes=1)


def phase(cluster: Cluster, name: str = "app") -> str:
    return cluster.get("pod", name)["status"]["phase"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "script",
    [
        "until nslookup db.default.svc.cluster.local; do echo waiting; sleep 2; done",
        "while ! nc -z db 5432; do sleep 2; done",
        "until pg_isready -h db -p 5432; do sleep 2; done",
        "for i in $(seq 1 1000); do nc -z -w 1 db 5432 && exit 0; sleep 2; done; exit 1",
    ],
)
def test_an_init_container_waits_for_a_response(cluster: Cluster, script: str):
    manifest = WAITS % script
    cluster.apply(manifest.replace("busybox:1.36", "postgres:16") if "pg_isready" in script else manifest)
    cluster.run("10m")
    assert phase(cluster) == "Pending"
    cluster.kubectl("run db --image=postgres:16 --env=POSTGRES_PASSWORD=x")
    cluster.kubectl("expose pod db --port=5432")
    cluster.run("3s")
    assert phase(cluster) == "Running"


def test_the_log_reports_each_response_and_its_time(cluster: Cluster):
    cluster.apply(WAITS % "until nslookup db.default.svc.cluster.local; do echo waiting; sleep 2; done")
    cluster.run("5s")
    cluster.kubectl("create service clusterip db --tcp=5432")
    cluster.run("1m")
    log = cluster.kubectl("logs app -c wait").stdout
    assert log.count("waiting") == 3
    assert "Name:\tdb.default.svc.cluster.local" in log


def test_a_fork_waits_on_its_own(cluster: Cluster):
    cluster.apply(WAITS % "until nslookup db.default.svc.cluster.local; do sleep 2; done")
    fork = cluster.fork()
    fork.kubectl("create service clusterip db --tcp=5432")
    for one in (cluster, fork):
        one.run("10s")
    assert (phase(cluster), phase(fork)) == ("Pending", "Running")


def test_jobs_and_init_containers_of_unknown_programs_end_and_servers_run_on(cluster: Cluster):
    cluster.kubectl("create job sums --image=example.com/tools:1 -- ./sums")
    cluster.kubectl("create deployment server --image=example.com/server:1")
    cluster.kubectl("run errand --image=example.com/tools:1 --restart=Never -- ./errand")
    cluster.run("1m")
    assert cluster.get("job", "sums")["status"]["succeeded"] == 1
    assert cluster.get("deploy", "server")["status"]["availableReplicas"] == 1
    assert phase(cluster, "errand") == "Succeeded"


def test_containers_leave_each_other_files_in_shared_volumes(cluster: Cluster):
    cluster.apply("""
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  volumes: [{name: html, emptyDir: {}}]
  initContainers:
  - name: write
    image: busybox:1.36
    command: [sh, -c, "echo made by hand > /work/index.html"]
    volumeMounts: [{name: html, mountPath: /work}]
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: html, mountPath: /usr/share/nginx/html}]}]
""")
    cluster.run("5s")
    assert cluster.kubectl("exec app -- cat /usr/share/nginx/html/index.html").stdout == "made by hand\n"
    assert cluster.kubectl("exec app -- curl -s localhost").stdout == "made by hand\n"


@pytest.mark.parametrize(
    ("command", "code", "said"),
    [
        ("wget -qO- http://web", 0, "<title>Welcome to nginx!</title>"),
        ("wget -qO- http://web/no", 1, "wget: server returned error: HTTP/1.1 404 Not Found"),
        ("wget -O- http://nobody", 1, "wget: bad address 'nobody'"),
        ("curl -s -o /dev/null -w '%{http_code}' web", 0, "200"),
        ("curl web:81", 28, "curl: (28)"),
        ("nslookup web", 0, "Name:\tweb.default.svc.cluster.local\nAddress: 10.96."),
        ("nslookup nobody", 1, "can't find nobody.default.svc.cluster.local: NXDOMAIN"),
        ("nc -zv web 80", 0, "open"),
        ("getent hosts web", 0, "web.default.svc.cluster.local"),
    ],
)
def test_commands_ask_the_simulated_network(cluster: Cluster, command: str, code: int, said: str):
    cluster.kubectl("create deployment web --image=nginx:1.27 --port=80")
    cluster.kubectl("expose deployment web")
    cluster.kubectl("run client --image=example.com/tools:1 -- sleep 1d")
    cluster.run("10s")
    output = cluster.kubectl(f"exec client -- {command}")
    assert output.exit_code == code
    assert said in str(output)
    if code == 0:
        once = cluster.kubectl(f"run tmp --rm -it --image=example.com/tools:1 --restart=Never -- {command}")
        assert said in once.stdout


def test_a_database_without_a_password_ends_with_its_own_words(cluster: Cluster):
    cluster.kubectl("run db --image=postgres:16")
    cluster.run("1m")
    state = cluster.get("pod", "db")["status"]["containerStatuses"][0]
    assert state["state"]["waiting"]["reason"] == "CrashLoopBackOff"
    assert "superuser password is not specified" in cluster.kubectl("logs db").stdout


def test_a_misspelled_program_is_not_found(cluster: Cluster):
    cluster.kubectl("run typo --image=busybox:1.36 -- slep 10")
    cluster.kubectl(["run", "script", "--image=busybox:1.36", "--", "sh", "-c", "slep 10; echo $?; sleep 1d"])
    cluster.run("10s")
    headline = cluster.explain("pod/typo").headline
    assert '"slep": executable file not found in $PATH' in headline
    assert cluster.kubectl("logs script").stdout == "sh: slep: not found\n127\n"


def test_a_job_that_makes_certificates_leaves_the_secret_if_its_account_may(cluster: Cluster):
    job = """
apiVersion: batch/v1
kind: Job
metadata: {name: %s}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: maker
      containers:
      - name: create
        image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9
        args: [create, --secret-name=tls]
"""
    cluster.kubectl("create serviceaccount maker")
    cluster.apply(job % "may-not")
    cluster.run("1m")
    assert cluster.get("job", "may-not")["status"]["failed"] == 1
    cluster.kubectl("create role maker --verb=create --resource=secrets")
    cluster.kubectl("create rolebinding maker --role=maker --serviceaccount=default:maker")
    cluster.apply(job % "may")
    cluster.run("1m")
    assert cluster.get("job", "may")["status"]["succeeded"] == 1
    assert set(cluster.get("secret", "tls")["data"]) == {"ca", "cert", "key"}


@pytest.mark.parametrize(
    ("image", "message"), [("nginx:1.27-alpine", "Operation timed out"), ("busybox:1.37", "Connection timed out")]
)
def test_the_timeout_message_depends_on_the_c_library(cluster: Cluster, image: str, message: str):
    cluster.kubectl("run web --image=nginx:1.27 --port=80 --expose")
    cluster.kubectl(f"run client --image={image} --command -- sleep 1d")
    cluster.run("10s")
    assert message in cluster.kubectl("exec client -- nc -zv -w 2 web 81").stderr
    assert message in cluster.kubectl("exec client -- wget web:81").stderr


def test_redis_cli_simulates_only_ping(cluster: Cluster):
    cluster.kubectl("run db --image=redis:7.4")
    cluster.run("10s")
    assert cluster.kubectl("exec db -- redis-cli -h localhost PING").stdout == "PONG\n"
    assert "not simulated" in cluster.kubectl("exec db -- redis-cli get name").stderr
