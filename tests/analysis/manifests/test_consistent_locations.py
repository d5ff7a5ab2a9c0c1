"""The editor, `apply`, `explain` and exercise feedback report the same location for an error."""

import re

import pytest

from k8scourse import Cluster
from k8scourse.analysis.manifests.dry_run import dry_run

POD = """\
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    tier: front
spec:
  containers:
  - name: web
    image: nginx
    ports:
    - containerPort: 80
  restartPolicy: Always
"""


@pytest.mark.parametrize("wrapped", [False, True], ids=["alone", "in a List"])
@pytest.mark.parametrize(
    ("right", "wrong", "place"),
    [
        ("image: nginx", "imagee: nginx", (10, 5)),
        ("tier: front", "tier: true", (6, 11)),
        ("containerPort: 80", "containerPort: 80000", (12, 22)),
        ("containerPort: 80", "containerPort: many", (12, 22)),
        ("- name: web", "- name: Web", (9, 11)),
        ("    image: nginx\n", "    command: [x]\n", (9, 5)),
        ("restartPolicy: Always", "restartPolicy: Sometimes", (13, 18)),
    ],
)
def test_all_name_the_same_line_and_column(right: str, wrong: str, place: tuple[int, int], wrapped: bool) -> None:
    text = POD.replace(right, wrong, 1)
    if wrapped:
        first, *others = text.splitlines()
        text = "\n".join(
            ["apiVersion: v1", "kind: List", "items:", f"- {first}", *(f"  {line}" for line in others), ""]
        )
        place = place[0] + 3, place[1] + 2
    cluster = Cluster(nodes=1)
    (marked,) = dry_run(cluster, text).errors
    assert (marked["line"], marked["column"]) == place
    printed = cluster.kubectl("apply -f -", stdin=text).stderr
    assert re.findall(r"^  at STDIN:(\d+):(\d+)$", printed, re.MULTILINE) == [(str(place[0]), str(place[1]))]
    explained = cluster.explain(text).steps[0].place
    assert explained is not None and (explained.line, explained.column) == place
