"""Explains the last object of a manifest, with the others as its context."""

from k8scourse import ApiError, Cluster, Explanation
from k8scourse.analysis.explain.manifest import explain_applied, explain_rejected
from k8scourse.analysis.manifests.dry_run import apply_document
from k8scourse.kube.machinery.yaml import read_documents

ADDONS = {"keda.sh/": "keda", "ebs.csi.aws.com": "aws-ebs-csi-driver", "ingressClassName: nginx": "ingress-nginx"}


def explain_last(cluster: Cluster, manifest: str, duration: str) -> Explanation:
    for marker, addon in ADDONS.items():
        if marker in manifest:
            cluster.install(addon)
    *context, last = read_documents(manifest, "a.yaml")
    for document in context:
        apply_document(cluster, document)
    try:
        reference = apply_document(cluster, last)
    except ApiError as error:
        return explain_rejected(cluster, last, error)
    cluster.run(duration)
    return explain_applied(cluster, last, reference)


def codes(explanation: Explanation) -> list[str]:
    """Return the codes of all reasons behind an explanation's findings."""
    return [reason.code for finding in explanation.findings for reason in finding.chain]
