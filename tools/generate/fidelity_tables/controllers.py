"""kube-controller-manager controllers that are not simulated. The fidelity page is generated from this table.

Source: kubernetes: cmd/kube-controller-manager/names/controller_names.go
"""

from collections.abc import Mapping

NOT_SIMULATED: Mapping[str, str] = {
    "selinux-warning-controller": "conflicting SELinux labels produce no warning",
    "certificatesigningrequest-signing-controller, certificatesigningrequest-approving-controller, "
    "certificatesigningrequest-cleaner-controller, podcertificaterequest-cleaner-controller": "no signing",
    "legacy-serviceaccount-token-cleaner-controller": "unused legacy token Secrets are not deleted",
    "bootstrap-signer-controller, token-cleaner-controller": "bootstrap tokens are not supported",
    "resourceclaim-controller, resourcepoolstatusrequest-controller, device-taint-eviction-controller": "devices are "
    "not allocated",
    "node-ipam-controller, service-cidr-controller": "addresses come from the cluster configuration",
    "podgroup-protection-controller": "pod groups get no finalizer",
    "kube-apiserver-serving-clustertrustbundle-publisher-controller": "only kube-root-ca.crt is published",
    "storageversion-garbage-collector-controller, storage-version-migrator-controller": "there is one storage version",
    "validatingadmissionpolicy-status-controller": "policies are not type-checked",
}
"""Maps controllers to the visible effect of their absence."""
