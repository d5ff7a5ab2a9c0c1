"""Aggregates the rules of ClusterRoles selected by label.

Source: pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go
"""

from typing import Any

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.machinery.labels import selector_from

CLUSTER_ROLES = "clusterroles.rbac.authorization.k8s.io"
EVERY_ROLE: Key = ("", "")
"""The key enqueued on any change, because dependencies between roles are not tracked."""


class ClusterRoleAggregationController(Controller):
    """Overwrites the rules of each ClusterRole that has an aggregationRule with the aggregated rules."""

    name = "clusterrole-aggregation-controller"
    user = "system:serviceaccount:kube-system:clusterrole-aggregation-controller"
    resource = CLUSTER_ROLES

    def start(self) -> None:
        """Watch cluster roles."""
        self.informers.subscribe(CLUSTER_ROLES, self.name, "role_changed")

    def role_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: resync all aggregated roles."""
        # One role may be selected by several others, also through its new labels.
        self.enqueue(EVERY_ROLE)

    def sync(self, key: Key) -> None:
        """Aggregate the rules of one role, or enqueue all aggregated roles."""
        if key == EVERY_ROLE:
            for role in self.informers.list(CLUSTER_ROLES):
                if role.get("aggregationRule") is not None:
                    # Use one key per role so that one error does not block the others.
                    self.enqueue(("", role["metadata"]["name"]))
            return
        role = self.informers.get(CLUSTER_ROLES, key[1])
        if role is None or role.get("aggregationRule") is None:
            return
        rules = self._aggregate_rules(role)
        # The controller sees its own writes, so skip no-op updates to avoid a loop.
        if rules != (role.get("rules") or []):
            # With server-side apply, omitting `rules` removes the previously aggregated rules.
            configuration = {"metadata": {"name": key[1]}, **({"rules": rules} if rules else {})}
            self.client.apply(CLUSTER_ROLES, configuration, "ClusterRole", self.name)

    def _aggregate_rules(self, role: Object) -> list[Any]:
        """Return the deduplicated rules of the selected roles, ordered by selector and then by role name."""
        others = sorted(self.informers.list(CLUSTER_ROLES), key=lambda other: other["metadata"]["name"])
        rules: list[Any] = []
        for label_selector in role["aggregationRule"].get("clusterRoleSelectors") or ():
            selector = selector_from(label_selector)
            for other in others:
                metadata = other["metadata"]
                # A role that selected itself could never lose a rule.
                if metadata["name"] == role["metadata"]["name"] or not selector.matches(metadata.get("labels")):
                    continue
                for rule in other.get("rules") or ():
                    if rule not in rules:
                        rules.append(rule)
        return rules
