"""A mismatch names what the volume has and what the claim requests, in that order."""

import pytest
import yaml

from k8scourse.analysis.reasons.volume_mismatches import describe_mismatch
from k8scourse.kube.machinery.fieldpath import set_path
from k8scourse.kube.storage.matching import BindingRule

VOLUME = yaml.safe_load("""
metadata: {name: disk, labels: {speed: low}}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, volumeMode: Block, claimRef: {namespace: a, name: data}}
status: {phase: Released}
""")
CLAIM = yaml.safe_load("""
metadata: {namespace: b, name: data}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 2Gi}}
  volumeMode: Filesystem
  storageClassName: fast
  selector: {matchLabels: {speed: high}}
""")


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        (BindingRule.ACCESS_MODES, "offers RWO, but the claim requests RWX"),
        (BindingRule.SIZE, "has 1Gi, but the claim requests 2Gi"),
        (BindingRule.VOLUME_MODE, "is a Block volume, but the claim requests Filesystem"),
        (BindingRule.CLASS, 'has no class, but the claim requests class "fast"'),
        (BindingRule.SELECTOR, "has the labels speed=low, but the claim selects speed=high"),
        (BindingRule.PHASE, "is Released, not Available"),
        (BindingRule.CLAIMED, "is Released, and its claimRef still names the deleted claim a/data"),
    ],
)
def test_each_value_comes_from_the_right_object(rule: BindingRule, text: str) -> None:
    assert describe_mismatch(rule, VOLUME, CLAIM) == text


def test_a_claim_with_the_same_name_and_namespace_is_told_about_its_predecessor() -> None:
    assert "an earlier claim a/data" in describe_mismatch(
        BindingRule.CLAIMED, VOLUME, set_path(CLAIM, "metadata.namespace", "a")
    )


def test_the_claim_of_a_bound_volume_is_not_called_deleted() -> None:
    bound = set_path(VOLUME, "status.phase", "Bound")
    assert describe_mismatch(BindingRule.CLAIMED, bound, CLAIM) == "belongs to claim a/data"
