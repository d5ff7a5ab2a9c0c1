"""A wrong count is explained by the object that came closest."""

import pytest

from k8scourse.scenario.findings import ObjectCount
from k8scourse.scenario.wording.objects import describe_count


def pod(name, node, phase):
    return {"metadata": {"name": name}, "spec": {"nodeName": node}, "status": {"phase": phase}}


@pytest.mark.parametrize(("wanted", "reason"), [(0, ""), (2, "; for `near`, the phase is `Pending`")])
def test_the_nearest_miss_is_named_only_if_there_are_too_few(wanted, reason):
    found = ObjectCount((pod("a", "n1", "Running"),), (pod("far", "n2", "Failed"), pod("near", "n1", "Pending")))
    where = {"spec.nodeName": "n1", "status.phase": "Running", "metadata.deletionTimestamp": None}
    text = describe_count(found, {"kind": "Pod", "equals": wanted, "where": where}, is_alone=False)
    assert text == f"there is 1 matching Pod: `a`{reason}"


@pytest.mark.parametrize(("is_ready", "text"), [(True, "2 ready endpoints on port 80"), (False, "no ready endpoints")])
def test_the_ready_endpoints_of_all_slices_are_counted(is_ready, text):
    obj = {"endpoints": [{"conditions": {"ready": ready}} for ready in (is_ready, False)], "ports": [{"port": 80}]}
    found = ObjectCount((obj,), (obj,))
    assert describe_count(found, {"kind": "EndpointSlice"}, is_alone=False) == f"the Service has {text}"


def test_jobs_are_counted_by_their_state_and_not_by_its_field():
    argument = {"kind": "Job", "equals": 3, "where": {"status.failed": 1}}
    assert describe_count(ObjectCount((), ()), argument, is_alone=True) == "there are no failed Jobs"
