"""Journal details for a scheduling cycle.

Only a summary is stored, because every plugin's verdict for 10,000 decisions would be larger than the cluster. The rest
is recomputed from the recorded revision.
"""

from collections.abc import Mapping

FIELDS: Mapping[str, str] = {
    "SchedulingGates": "spec.schedulingGates",
    "NodeUnschedulable": "spec.tolerations",
    "NodeName": "spec.nodeName",
    "TaintToleration": "spec.tolerations",
    "NodeAffinity": "spec.affinity.nodeAffinity",
    "NodePorts": "spec.containers",
    "NodeResourcesFit": "spec.containers",
    "VolumeRestrictions": "spec.volumes",
    "NodeVolumeLimits": "spec.volumes",
    "VolumeBinding": "spec.volumes",
    "VolumeZone": "spec.volumes",
    "PodTopologySpread": "spec.topologySpreadConstraints",
    "InterPodAffinity": "spec.affinity",
}
"""The field of the pod that each filter plugin reads."""
