"""Explanations for containers of locally built images that do not start."""

import pytest

from k8scourse import Cluster

FILES = {"server.js": "require('http').createServer().listen(8080)"}
POD = """apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: app:1
"""
NODE = "FROM gcr.io/distroless/nodejs24-debian13\nWORKDIR /app\nCOPY server.js .\n"


def explained(dockerfile: str, pod: str) -> str:
    cluster = Cluster(nodes=1)
    assert cluster.build(dockerfile, FILES).error is None
    cluster.apply(POD + pod)
    cluster.run("10s")
    return str(cluster.explain("pod/web"))


def test_every_part_of_the_process_has_its_line():
    text = explained(NODE + 'CMD ["server.js"]', "    args: [main.js]\n")
    assert 'image app:1: container web starts ["/nodejs/bin/node", "main.js"]' in text
    assert 'ENTRYPOINT ["/nodejs/bin/node"]  from gcr.io/distroless/nodejs24-debian13:latest' in text
    assert 'args ["main.js"] of the pod  [STDIN:8:11]' in text


def test_nothing_to_run_is_said_as_such():
    text = explained("FROM scratch\nCOPY server.js /", "")
    assert "container web starts nothing: neither the image nor the pod specifies a command" in text


def test_node_is_no_script_for_node():
    cluster = Cluster(nodes=1)
    cluster.build(NODE + 'CMD ["/nodejs/bin/node", "server.js"]', FILES)
    cluster.apply(POD)
    cluster.run("10s")
    assert "SyntaxError: Invalid or unexpected token" in cluster.kubectl("logs web").stdout


def test_the_command_of_a_pod_discards_both_entrypoint_and_cmd():
    dockerfile = NODE + 'CMD ["main.js"]'
    assert 'CMD ["main.js"]  [Dockerfile:4]' in explained(dockerfile, "")
    text = explained(dockerfile, "    command: [/missing]\n")
    assert 'command ["/missing"] of the pod' in text
    assert "CMD [" not in text
    assert "ENTRYPOINT [" not in text


@pytest.mark.parametrize("target", ["pod", "deployment"])
def test_the_user_who_may_not_execute_the_program_is_named(target: str):
    cluster = Cluster(nodes=1)
    dockerfile = 'FROM alpine\nCOPY --chown=1000 --chmod=500 run /run.sh\nUSER 1000\nENTRYPOINT ["/run.sh"]'
    assert cluster.build(dockerfile, {"run": "#!/bin/sh\nsleep 1d\n"}).error is None
    cluster.shell("kubectl create deployment web --image=app:1", check=True)
    assert cluster.explain("deployment/web").tone != "bad"
    cluster.kubectl("patch deployment web -p 'spec: {template: {spec: {securityContext: {runAsUser: 41234}}}}'")
    name = next(pod["metadata"]["name"] for pod in cluster.list("pods") if pod["spec"]["securityContext"])
    explanation = cluster.explain(f"pod/{name}" if target == "pod" else "deployment/web")
    ((hint, facts),) = explanation.findings[0].chain[-1].facts["hints"]
    assert (hint, facts["user"], facts["source"], facts["mode"]) == (
        "not_executable_by_user",
        41234,
        "runAsUser",
        0o500,
    )
    assert "41234" in explanation.headline
    assert "USER 1000" not in str(explanation)
