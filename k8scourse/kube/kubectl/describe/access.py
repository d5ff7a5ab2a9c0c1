"""`kubectl describe role`, `clusterrole` and their bindings.

Kubernetes: kubectl/pkg/describe/describe.go RoleDescriber, RoleBindingDescriber.
"""

from k8scourse.kube.kubectl.describe import common
from k8scourse.kube.kubectl.describe.common import Subject
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.kubectl.policy_table import HEADER, policy_rows


def describe_role(subject: Subject, page: Page) -> None:
    """Describe a Role or ClusterRole, with one line per resource."""
    _head(subject, page)
    page.line(0, "PolicyRule:")
    page.line(1, HEADER)
    # Real kubectl hard-codes these dashes, regardless of column width.
    page.line(1, "---------\t-----------------\t--------------\t-----")
    for row in policy_rows(subject.obj.get("rules") or []):
        page.line(1, row)


def describe_binding(subject: Subject, page: Page) -> None:
    """Describe a RoleBinding or ClusterRoleBinding."""
    _head(subject, page)
    role = subject.obj.get("roleRef") or {}
    page.line(0, "Role:")
    page.field("Kind", role.get("kind", ""), 1)
    page.field("Name", role.get("name", ""), 1)
    page.line(0, "Subjects:")
    page.line(1, "Kind\tName\tNamespace")
    page.line(1, "----\t----\t---------")
    for each in subject.obj.get("subjects") or []:
        page.line(1, f"{each.get('kind', '')}\t{each.get('name', '')}\t{each.get('namespace', '')}")


def _head(subject: Subject, page: Page) -> None:
    page.field("Name", subject.metadata["name"])
    common.label_lines(page, "Labels", subject.metadata.get("labels"))
    common.annotation_lines(page, "Annotations", subject.metadata.get("annotations"))
