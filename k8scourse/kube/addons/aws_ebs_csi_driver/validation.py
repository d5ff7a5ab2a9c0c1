"""Validation of CreateVolume requests, with the error messages of the EBS driver and EC2.

Sources: kubernetes-sigs/aws-ebs-csi-driver pkg/driver/controller.go (CreateVolume, isValidCapability),
pkg/cloud/cloud.go (CreateDisk); the reference of EC2's CreateVolume for sizes
"""

import re

from k8scourse.kube.addons.aws_ebs_csi_driver.parameters import EBS_TYPES, is_ebs_key
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.matching import requested_storage
from k8scourse.kube.storage.provisioning import ProvisioningFailure, driver_parameters, volume_name

_GIB = 2**30
_SIZES = {
    "gp3": (1, 65_536),
    "gp2": (1, 16_384),
    "io1": (4, 16_384),
    "io2": (4, 65_536),
    "st1": (125, 16_384),
    "sc1": (125, 16_384),
    "standard": (1, 1024),
}
"""The minimum and maximum size in GiB for each volume type."""
_NUMBERS = ("iops", "iopsPerGB", "throughput", "volumeInitializationRate")
_NUMBER = re.compile("[+-]?[0-9]+")
_INVALID = "rpc error: code = InvalidArgument desc = "
_EC2 = "could not create volume in EC2: operation error EC2: CreateVolume, api error InvalidParameterValue: "


def gibibytes(claim: Object) -> int:
    """Return a claim's requested size, rounded up to whole GiB."""
    return -(-requested_storage(claim).value() // _GIB)


def validate_create_volume(claim: Object, storage_class: Object) -> ProvisioningFailure | None:
    """Return the reason why the driver or EC2 rejects *claim*, or None."""
    modes, parameters = claim["spec"]["accessModes"], driver_parameters(storage_class)
    is_shared = "ReadWriteMany" in modes
    if "ReadOnlyMany" in modes or (is_shared and claim["spec"].get("volumeMode") != "Block"):
        return ProvisioningFailure(
            f"{_INVALID}Volume capabilities not supported", "a file system volume can be attached to only one node"
        )
    for key in sorted(parameters):
        if not is_ebs_key(key):
            return ProvisioningFailure(
                f"{_INVALID}Invalid parameter key {key} for CreateVolume", f"the parameter {key} is unknown"
            )
    given = {key.lower(): value for key, value in parameters.items()}
    for key in _NUMBERS:
        value = given.get(key.lower(), "0")
        is_number = _NUMBER.fullmatch(value)
        if not is_number or not -(2**31) <= float(value) < 2**31:
            cause = "value out of range" if is_number else "invalid syntax"
            error = f"strconv.ParseInt: parsing {go_quote(value)}: {cause}"
            return ProvisioningFailure(
                f"{_INVALID}Could not parse invalid {key}: {error}", f"{key} must be a 32-bit integer"
            )
    kind = given.get("type") or "gp3"
    failed = f'rpc error: code = Aborted desc = Could not create volume "{volume_name(claim)}": '
    if float(given.get("iops", 0)) > 0 and float(given.get("iopspergb", 0)) > 0:
        text = "invalid StorageClass parameters; specify either IOPS or IOPSPerGb, not both"
        return ProvisioningFailure(failed + text, "iops and iopsPerGB are mutually exclusive")
    if is_shared and kind != "io2":
        text = "CreateDisk: multi-attach is only supported for io2 volumes"
        return ProvisioningFailure(failed + text, "only io2 volumes can be attached to multiple nodes")
    if kind.lower() not in EBS_TYPES:
        # The driver passes any type through. EC2's exact error message is unknown, so it is omitted.
        return ProvisioningFailure(f"{failed}could not create volume in EC2", f"the volume type {kind} does not exist")
    size = gibibytes(claim)
    minimum, maximum = _SIZES.get(kind, (size, size))
    if size < minimum:
        text = f"Volume of {size}GiB is too small; minimum is {minimum}GiB."
        return ProvisioningFailure(
            failed + _EC2 + text, f"the minimum size for type {kind} is {minimum}Gi", f"{minimum}Gi"
        )
    if size > maximum:
        text = f"Volume of {size}GiB is too large for volume type {kind}; maximum is {maximum}GiB"
        return ProvisioningFailure(
            failed + _EC2 + text, f"the maximum size for type {kind} is {maximum}Gi", f"{maximum}Gi"
        )
    return None
