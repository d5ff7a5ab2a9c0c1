"""Default admission plugins that are not simulated.

Source: kubernetes pkg/kubeapiserver/options/plugins.go (AllOrderedPlugins, DefaultOffAdmissionPlugins).
"""

from collections.abc import Mapping
from types import MappingProxyType

# The documentation of unsimulated features is generated from this table.
NOT_SIMULATED: Mapping[str, str] = MappingProxyType(
    {
        "PodGroupProtection": "pod groups get no finalizer (the feature gate is off by default)",
        "RuntimeClass": "runtimeClassName sets neither overhead nor node constraints",
        "CertificateApproval": "approving a certificate needs no extra permission",
        "CertificateSigning": "signing a certificate needs no extra permission",
        "ClusterTrustBundleAttest": "trust bundles need no extra permission",
        "CertificateSubjectRestriction": "certificate requests for system:masters are not rejected",
        "PodGroupWorkloadExists": "pod groups are not checked (the feature gate is off by default)",
        "NodeDeclaredFeatureValidator": "pod updates are not checked against the features of their node",
        "JobValidation": "Jobs are not checked (the feature gate is off by default)",
        "PodResizeValidator": "resizes are not checked against the size of the node",
        "MutatingAdmissionPolicy": "mutating policies have no effect",
        "MutatingAdmissionWebhook": "webhooks are not called",
        "ValidatingAdmissionPolicy": "validating policies have no effect, and their CEL expressions are not checked",
    }
)
"""Maps each plugin to the visible effect of its absence."""
