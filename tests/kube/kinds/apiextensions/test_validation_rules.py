"""The CEL rules of the addons are enforced without a CEL interpreter."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.kinds.apiextensions.validation_rules import has_enforced_rules, rule_errors, rule_warnings


@pytest.mark.parametrize("addon", ["keda", "cluster-network-policy"])
def test_every_rule_of_an_addon_is_enforced(addon: str):
    definitions = Cluster(nodes=1, addons=[addon]).list("crd")
    assert any(has_enforced_rules(crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]) for crd in definitions)
    assert [warning for crd in definitions for warning in rule_warnings(crd)] == []


def test_an_error_names_the_list_item_that_violates_the_rule():
    cidr = {"x-kubernetes-validations": [{"rule": "isCIDR(self)", "message": "bad"}]}
    errors = rule_errors({"networks": ["10.0.0.0/8", "10.0.0.1"]}, {"properties": {"networks": {"items": cidr}}})
    assert [str(error) for error in errors] == ['networks[1]: Invalid value: "10.0.0.1": bad']


def test_a_rule_fails_on_a_missing_field():
    schema = {"x-kubernetes-validations": [{"rule": "self.start < self.end"}]}
    assert len(list(rule_errors({"start": 1}, schema))) == 1
