"""The API server's rejection of a manifest is explained by the rule that it breaks."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.manifests.errors import rejection_errors
from k8scourse.analysis.manifests.schema_errors import field_error
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.yaml import read_documents
from tests.support.analysis.pod_manifest import POD


@pytest.mark.parametrize(
    ("right", "wrong", "ending"),
    [
        ("kind:", "Kind:", "Did you mean `kind`?"),
        ("kind: Pod", "kind: pod", "Did you mean `Pod`?"),
        ("kind: Pod", "kind: Secret", "The keys of a Secret belong under `data`"),
        ("nodeName: n1", "schedule: daily", "Did you mean `schedulerName`?"),
        ("nodeName: n1", "jobTemplate: {}", "a field of a CronJob, and not of a Pod"),
        ("nodeName: n1", "replicas: 2", "A Pod has no such field"),
        ("nodeName: n1", "nodeName: [n1]", "a single string, and not a list"),
        ("nodeName: n1", "priority: 1.5", "a whole number, but is `1.5`"),
        ("nodeName: n1", "hostNetwork: 1", "`true` or `false`, but is `1`"),
        ("app: web", "- app: web", "remove the `-`"),
        ("    app: web", "  app: web", "so that it is part of `labels`"),
        ("name: web", "name: web\n  namespace: shop", "the namespace `shop` does not exist"),
        ("image: nginx", "tty: true", "`image` is missing under `spec.containers`"),
        ("image: nginx", "image: nginx\n    - {name: main, image: redis}", "`name` repeats `main`"),
        ("nginx", "nginx\n      volumeMounts: [{name: d, mountPath: /d}]", "refers to `d`, which is not defined"),
        ("nginx", "nginx\n      resources: {requests: {memory: 1Mi}, limits: {memory: 64m}}", "thousandths of a byte"),
        ("nodeName: n1", "restartPolicy: always", "cannot be `always`: use `Always` or `OnFailure` or `Never`"),
        ("nodeName: n1", "nodeName: <none>", "It does not mean that there is none"),
    ],
)
def test_a_rejection_is_explained_by_its_own_rule(right: str, wrong: str, ending: str) -> None:
    cluster = Cluster()
    [document] = read_documents(POD.replace(right, wrong))
    status = {}
    if field_error(cluster, document.value) is None:
        with pytest.raises(ApiError) as rejection:
            cluster.create(document.value)
        status = rejection.value.status
    assert rejection_errors(cluster, document.value, status)[0].text.endswith(ending)
