"""Pods with claims are scheduled identically with and without the per-node optimizations."""

from unittest.mock import patch

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.kube.scheduler.cached import Evaluator
from k8scourse.kube.scheduler.cycle import evaluate
from k8scourse.kube.scheduler.plugins import node_volume_limits, volume_binding
from tests.support.effort import examples
from tests.support.scheduler.worlds import ZONE, cluster, essence, info, node, pod

CLASSES = {
    "anywhere": {"provisioner": "d"},
    "zonal": {"provisioner": "d", "allowedTopologies": [{"matchLabelExpressions": [{"key": ZONE, "values": ["b"]}]}]},
    "by-hand": {"provisioner": "kubernetes.io/no-provisioner"},
    "full": {"provisioner": "reports"},
}
NODES = st.sampled_from([None, None, "a", "b"])


def made(kind: str, name: str, **fields: object) -> dict:
    return {"kind": kind, "metadata": {"name": name}, **fields}


@pytest.mark.slow
@settings(max_examples=examples(100), deadline=None)
@given(st.lists(st.tuples(st.sampled_from(["anywhere", *CLASSES]), NODES, NODES), min_size=4, max_size=8))
def test_shortcuts_change_no_outcome(steps) -> None:
    limit = {"drivers": [{"name": "d", "allocatable": {"count": 2}}]}
    snapshot = cluster(
        *(node(name, labels={ZONE: name}) for name in "ab"),
        *(made("CSINode", name, spec=limit) for name in "ab"),
        *(made("StorageClass", name, volumeBindingMode="WaitForFirstConsumer", **CLASSES[name]) for name in CLASSES),
        made("CSIDriver", "reports", spec={"storageCapacity": True}),
    )
    evaluator = Evaluator(snapshot)
    for number, (storage_class, selected, left_behind) in enumerate(steps):
        name = f"x{number}"
        if left_behind:
            attachment = {"attacher": "d", "nodeName": left_behind, "source": {"persistentVolumeName": name}}
            volume = {"csi": {"driver": "d", "volumeHandle": name}}
            for kind, spec in (("PersistentVolume", volume), ("VolumeAttachment", attachment)):
                snapshot.storage.set(kind, "", name, made(kind, name, spec=spec))
        wish = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        claim = made("PersistentVolumeClaim", name, spec={**wish, "storageClassName": storage_class})
        annotations = {"volume.kubernetes.io/selected-node": selected} if selected else {}
        claim["metadata"].update(namespace="default", annotations=annotations)
        snapshot.storage.set(claim["kind"], "default", name, claim)
        new = info(pod(name, volumes=[{"name": "d", "persistentVolumeClaim": {"claimName": name}}]))
        outcome = evaluator.evaluate(new)
        with (
            patch.object(volume_binding, "fit_anywhere", lambda *_: False),
            patch.object(node_volume_limits, "_max_attachments_in_use", lambda *_: 99),
        ):
            assert essence(outcome) == essence(evaluate(new, snapshot))
        if outcome.node is not None:
            snapshot.assume(new, outcome.node)
