"""`kubectl describe secret`. Kubernetes: kubectl/pkg/describe/describe.go describeSecret."""

import base64

from k8scourse.kube.kubectl.describe import common
from k8scourse.kube.kubectl.describe.common import Subject
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.machinery.well_known import TOKEN_SECRET_TYPE


def describe(subject: Subject, page: Page) -> None:
    """Describe a Secret, showing only the size of each value except for a ServiceAccount token."""
    metadata, obj = subject.metadata, subject.obj
    page.field("Name", metadata["name"])
    page.field("Namespace", metadata["namespace"])
    common.label_lines(page, "Labels", metadata.get("labels"))
    common.annotation_lines(page, "Annotations", metadata.get("annotations"))
    page.write(0, f"\nType:\t{obj.get('type', '')}\n")
    page.write(0, "\nData\n====\n")
    data = obj.get("data") or {}
    for key in sorted(data):
        value = base64.b64decode(data[key] or "")
        token = key == "token" and obj.get("type") == TOKEN_SECRET_TYPE
        page.field(key, value.decode("utf-8", "replace") if token else f"{len(value)} bytes")
