"""Explanations and suggested edits for containers of locally built images that do not start."""

from __future__ import annotations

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
STATIC = "FROM gcr.io/distroless/static-debian13\n"


def explained(dockerfile: str, pod: str) -> str:
    cluster = Cluster(nodes=1)
    assert cluster.build(dockerfile, FILES).error is None
    cluster.apply(POD + pod)
    cluster.run("10s")
    return str(cluster.explain("pod/web"))


@pytest.mark.parametrize(
    ("dockerfile", "pod", "edit"),
    [
        (
            NODE + 'CMD ["node", "server.js"]',
            "",
            'Dockerfile:4:1: change CMD ["node", "server.js"] to CMD ["server.js"]',
        ),
        (NODE + "CMD node server.js", "", 'Dockerfile:4:1: change CMD node server.js to CMD ["server.js"]'),
        (
            NODE + 'CMD ["sh", "-c", "node server.js"]',
            "",
            'Dockerfile:4:1: change CMD ["sh", "-c", "node server.js"] to CMD ["server.js"]',
        ),
        (
            NODE + 'ENTRYPOINT ["node", "server.js"]',
            "",
            'Dockerfile:4:1: change ENTRYPOINT ["node", "server.js"] to ENTRYPOINT ["/nodejs/bin/node", "server.js"]',
        ),
        (
            NODE + 'CMD ["server.js"]',
            "    command: [node, server.js]\n",
            'STDIN:8:15: change spec.containers[0].command[0] from "node" to "/nodejs/bin/node"',
        ),
        (
            NODE + 'CMD ["server.js"]',
            "    args: [node, server.js]\n",
            'STDIN:8:11: remove spec.containers[0].args (["node", "server.js"])',
        ),
        (
            NODE + 'CMD ["server.js"]',
            "    securityContext: {runAsNonRoot: true}\n",
            "Dockerfile:5:1: add USER 65532",
        ),
        (
            NODE + 'USER nonroot\nCMD ["server.js"]',
            "    securityContext: {runAsNonRoot: true}\n",
            "Dockerfile:4:1: change USER nonroot to USER 65532",
        ),
        (
            STATIC + 'COPY --chmod=644 server.js /app\nCMD ["/app"]',
            "",
            "Dockerfile:2:1: change COPY --chmod=644 server.js /app to COPY --chmod=755 server.js /app",
        ),
    ],
)
def test_the_smallest_edit_is_named_with_its_line(dockerfile: str, pod: str, edit: str):
    text = explained(dockerfile, pod)
    assert f"Smallest edit that changes this:\n    {edit}\n      container web would start" in text


def test_every_part_of_the_process_has_its_line():
    text = explained(NODE + 'CMD ["server.js"]', "    args: [main.js]\n")
    assert 'image app:1: container web starts ["/nodejs/bin/node", "main.js"]' in text
    assert 'ENTRYPOINT ["/nodejs/bin/node"]  from gcr.io/distroless/nodejs24-debian13:latest' in text
    assert 'args ["main.js"] of the pod  [STDIN:8:11]' in text


def test_nothing_to_run_is_said_as_such():
    text = explained("FROM scratch\nCOPY server.js /", "")
    assert "container web starts nothing: neither the image nor the pod specifies a command" in text


def test_nothing_is_recommended_that_does_not_help():
    assert "Smallest edit" not in explained(NODE + 'CMD ["app.js"]', "")


def test_node_is_no_script_for_node():
    cluster = Cluster(nodes=1)
    cluster.build(NODE + 'CMD ["/nodejs/bin/node", "server.js"]', FILES)
    cluster.apply(POD)
    cluster.run("10s")
    assert "SyntaxError: Invalid or unexpected token" in cluster.kubectl("logs web").stdout
