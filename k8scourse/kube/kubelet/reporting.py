"""Reporting of pod status to the API server, and final deletion of terminated pods.

Source: pkg/kubelet/status/status_manager.go
"""

from k8scourse.kube.client.client import Client
from k8scourse.kube.kubelet.addresses import host_ip
from k8scourse.kube.kubelet.dependencies import KUBELET, Dependencies
from k8scourse.kube.kubelet.reasons import open_reasons, removal_reason
from k8scourse.kube.kubelet.runtime import PodRuntime
from k8scourse.kube.kubelet.status import pod_status
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.status import ApiError


class StatusReporter:
    """Writes the status of pods."""

    def __init__(self, tools: Dependencies) -> None:
        self._tools = tools

    def report(self, pod: Object, runtime: PodRuntime, client: Client) -> None:
        """Update the pod's status if it changed, and delete the pod once it has terminated.

        An unchanged status is not written, because each write triggers another sync.
        """
        node = self._tools.informers.get("nodes", runtime.node)
        status = pod_status(pod, runtime, host_ip(node), self._tools)
        news, runtime.news = runtime.news, None
        if status != pod.get("status"):
            try:
                with self._tools.engine.because(news):
                    pod = client.update_status("pods", {**pod, "status": status}, fresh=True)
            except ApiError as error:
                # The pod was force deleted.
                if error.code != 404:
                    raise
                return
        # The API object must remain until all containers have stopped.
        if "deletionTimestamp" in pod["metadata"] and (runtime.finished or runtime.rejection is not None):
            with self._tools.engine.because(removal_reason(self._tools, pod, runtime)):
                self.remove(pod, client)
        if self._tools.informers.get("pods", pod["metadata"]["name"], pod["metadata"]["namespace"]) is not None:
            self.give_reasons(pod, runtime)

    def give_reasons(self, pod: Object, runtime: PodRuntime) -> None:
        """State why the pod is as it is."""
        self._tools.engine.set_open(KUBELET, subject_of(pod), open_reasons(self._tools, pod, runtime))

    def remove(self, pod: Object, client: Client) -> None:
        """Delete the object of a pod that has stopped."""
        metadata = pod["metadata"]
        # Do not delete a newer pod with the same name.
        preconditions = {"uid": metadata["uid"]}
        try:
            client.delete(
                "pods", metadata["name"], metadata["namespace"], gracePeriodSeconds=0, preconditions=preconditions
            )
        except ApiError as error:
            # 404: already deleted. 409: replaced by a pod with the same name.
            if error.code not in (404, 409):
                raise
