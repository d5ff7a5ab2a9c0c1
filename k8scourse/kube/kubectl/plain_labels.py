"""Parse and format label strings such as `a=b,c=d`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/generate/generate.go ParseLabels, pkg/polymorphichelpers MakeLabels.
"""

from collections.abc import Mapping

from k8scourse.kube.kubectl.errors import KubectlError


def parse_labels(text: str) -> dict[str, str]:
    """Parse `a=b,c=d` into labels. Raises KubectlError if it is malformed."""
    labels: dict[str, str] = {}
    for part in text.split(",") if text else []:
        pieces = part.split("=")
        # Values are not checked: the server does that.
        if len(pieces) != 2:
            raise KubectlError(f"unexpected label spec: {part}")
        if not pieces[0]:
            raise KubectlError("unexpected empty label key")
        labels[pieces[0]] = pieces[1]
    return labels


def label_text(labels: Mapping[str, str] | None) -> str:
    """*labels* as `a=b,c=d`, sorted."""
    return ",".join(f"{key}={labels[key]}" for key in sorted(labels)) if labels else ""
