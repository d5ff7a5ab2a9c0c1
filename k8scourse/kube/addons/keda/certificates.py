"""The operator's certificate rotation, which creates the Secret that the other KEDA pods mount.

Source: kedacore/keda pkg/certificates/certificate_manager.go
"""

from base64 import b64encode

from k8scourse.kube.addons.keda.scaling_controller import USER, running_pod
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.project_images import KEDA_OPERATOR, container_with_image, flags_of


class CertificateRotator(Controller):
    """Creates a Secret with placeholder certificates if the operator runs with --enable-cert-rotation."""

    name = "keda-operator-certificates"
    user = USER
    resource = "secrets"

    def start(self) -> None:
        """Watch the operator's pod."""
        self.informers.subscribe("pods", self.name, "pod_changed")

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Check the Secret when the operator's pod changes."""
        if new is not None and container_with_image(new, KEDA_OPERATOR):
            self.enqueue((new["metadata"]["namespace"], ""))

    def sync(self, key: Key) -> None:
        """Create the Secret in the operator's namespace unless it exists."""
        namespace = key[0]
        pod = running_pod(self.informers, KEDA_OPERATOR, namespace)
        if pod is None:
            return
        self.use_service_account(pod)
        flags = flags_of(container_with_image(pod, KEDA_OPERATOR) or {})
        name = flags.get("--cert-secret-name", "kedaorg-certs")
        if flags.get("--enable-cert-rotation") == "true" and self.informers.get("secrets", name, namespace) is None:
            data = dict.fromkeys(("ca.crt", "ca.key", "tls.crt", "tls.key"), b64encode(b"placeholder").decode())
            self.client.create("secrets", {"metadata": {"name": name, "namespace": namespace}, "data": data}, namespace)
