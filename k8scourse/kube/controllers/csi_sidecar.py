"""The base class of the controllers that run as sidecars of a CSI driver."""

from collections.abc import Sequence
from typing import Any

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.storage.well_known import CLAIMS


class CSISidecar(Controller):
    """A controller that handles the claims of specific CSI drivers."""

    user = "system:serviceaccount:kube-system:csi-controller"
    # Driver permissions depend on the installation and are not modeled.
    groups = ("system:masters", "system:authenticated")
    resource = CLAIMS
    drivers: Sequence[str] = ()
    """The default drivers, overridden by the `drivers` flag."""

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        given: Any = context.flags.get(self.name, {}).get("drivers") or ()
        self.drivers = ((given,) if isinstance(given, str) else tuple(given)) or self.drivers
