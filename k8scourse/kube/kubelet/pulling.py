"""Image pulls, with pull policies and backoff.

Source: pkg/kubelet/images/image_manager.go
"""

from collections.abc import Mapping
from urllib.parse import quote

from k8scourse.kube.images.image import Image, ImageLayer
from k8scourse.kube.images.reference import ImageReferenceError, default_pull_policy, parse_image
from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.image_store import ImageStore
from k8scourse.kube.kubelet.pull_secrets import has_credentials, pull_secrets
from k8scourse.kube.kubelet.runtime import WAITING, ContainerRuntime, Pull
from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.reasons import Code, reason_for

MILLISECOND = 1_000_000
SECOND = 1_000_000_000
FIRST_BACK_OFF = 10 * SECOND
"""The initial backoff, which doubles after each failure."""
MAX_BACK_OFF = 300 * SECOND
PULL_TIME = 2 * SECOND
"""How long a pull takes with `start_delays`, unless the bandwidth is set."""
UNPACK_RATE = 100_000_000
"""The estimated decompression rate in compressed bytes per second, for one core and a typical disk."""

# A failing pull alternates between these two waiting reasons.
PULL = "ErrImagePull"
BACK_OFF = "ImagePullBackOff"


def pull_back_off(failures: int) -> int:
    """Return the backoff in nanoseconds after *failures* failed pulls: 10 s, 20 s, ... 300 s."""
    return min(FIRST_BACK_OFF * 2 ** (failures - 1), MAX_BACK_OFF)


class ImagePuller:
    """Pulls images to nodes.

    Pulls take no time, or PULL_TIME with `start_delays`, unless the `registry` flag `bandwidth` is set (bytes per
    second per node). In that case, only missing layers are downloaded, one image at a time unless the kubelet has
    --serialize-image-pulls=false.
    """

    def __init__(self, tools: Dependencies, store: ImageStore, flags: Mapping[str, Mapping[str, object]]) -> None:
        self._tools = tools
        self._store = store
        bandwidth = flags.get("registry", {}).get("bandwidth")
        self._bandwidth = int(parse_quantity(str(bandwidth)).value()) if bandwidth is not None else 0
        self._serializes = str(flags.get("kubelet", {}).get("serialize-image-pulls", True)).lower() != "false"
        self._busy: dict[str, int] = {}
        """The time at which each node's last pull finishes."""

    def copy_state(self, source: ImagePuller) -> None:
        """Copy the nodes' pull schedules."""
        self._busy = source._busy.copy()

    def ensure(
        self, pod: Object, container: Object, node: str, state: ContainerRuntime, image: Image, now: int
    ) -> int | None:
        """Ensure that the image is on *node*. Return None if it is, and otherwise the retry time (ns).

        A failure is recorded in *state* as the waiting reason.
        """
        name = container["image"]
        if state.pull is not None:
            return self._poll_pull(pod, container, state, state.pull, image, now)
        if log := self._tools.assumption_log:
            log.record_pull(pod, container, image)
        self._report_missing_secrets(pod)
        try:
            # An invalid name can never be pulled, but the kubelet still retries.
            reference = str(parse_image(name))
        except ImageReferenceError as error:
            message = messages.INVALID_IMAGE.format(image=name, error=error)
            state.why = reason_for(pod, Code.IMAGE_NAME_INVALID, image=name, error=str(error))
            self._fail(pod, container, state, "InvalidImageName", "InspectFailed", message)
            return now + FIRST_BACK_OFF
        # Always for :latest, IfNotPresent for every other tag.
        policy = container.get("imagePullPolicy") or default_pull_policy(name)
        # An image that another pod has pulled with its credentials does not count (KubeletEnsureSecretPulledImages).
        # Neither does one that was only assumed to exist, before a build showed that it does not.
        present = self._store.has(node, reference) and self._is_authorized(pod, name, image) and image.exists
        present = present or (policy == "Never" and (image.is_built or image.is_exported))
        if policy == "Never" and not present:
            message = messages.NOT_PRESENT.format(image=name)
            state.why = reason_for(pod, Code.IMAGE_NEVER_PULLED, image=name, node=node)
            self._fail(pod, container, state, "ErrImageNeverPull", "ErrImageNeverPull", message)
            return now + FIRST_BACK_OFF
        # Always contacts the registry even if the image is present, because the tag may have moved.
        if present and policy != "Always":
            self._tools.event(pod, container, state, "Normal", "Pulled", messages.PRESENT.format(image=name))
            return None
        return self._pull(pod, container, node, reference, state, image, now)

    def _pull(
        self,
        pod: Object,
        container: Object,
        node: str,
        reference: str,
        state: ContainerRuntime,
        image: Image,
        now: int,
    ) -> int | None:
        """Start a pull. Return None if it is complete, and otherwise the time of the next sync."""
        name = container["image"]
        self._tools.event(pod, container, state, "Normal", "Pulling", messages.PULLING.format(image=name))
        is_authorized = self._is_authorized(pod, name, image)
        if image.pulls and is_authorized:
            state.pull_failures = 0
            layers = image.layers or (ImageLayer(reference, image.size),)
            is_delayed = self._tools.start_delays and not state.serial and not self._store.has(node, reference)
            state.pull = self._schedule_pull(node, layers, now, PULL_TIME if is_delayed else 0)
            self._store.put(node, reference, layers, state.pull.done)
            return self._poll_pull(pod, container, state, state.pull, image, now)
        error = (messages.PULL_ERROR if image.exists else messages.PULL_DENIED).format(reference=reference)
        code = Code.IMAGE_TAG_UNKNOWN if image.exists else Code.IMAGE_UNKNOWN
        state.why = reason_for(pod, code, image=name, similar=image.similar)
        if not is_authorized:
            error = self._unauthorized(name)
            missing = [secret for secret, found in pull_secrets(pod, self._tools.informers).items() if found is None]
            state.why = reason_for(pod, Code.IMAGE_PRIVATE, image=name, missing=missing)
        self._fail(pod, container, state, PULL, "Failed", error, messages.PULL_FAILED.format(image=name, error=error))
        state.pull_failures += 1
        state.pull_error = error
        state.retry_at = now + pull_back_off(state.pull_failures)
        # Sync again immediately, so that ErrImagePull is followed by ImagePullBackOff.
        return now

    def _is_authorized(self, pod: Object, name: str, image: Image) -> bool:
        return not image.is_private or has_credentials(pod, parse_image(name), self._tools.informers)

    def _report_missing_secrets(self, pod: Object) -> None:
        if missing := [secret for secret, found in pull_secrets(pod, self._tools.informers).items() if found is None]:
            text = messages.NO_PULL_SECRETS.format(names=", ".join(missing))
            self._tools.recorder.event(
                pod, "Warning", "FailedToRetrieveImagePullSecret", text, host=pod["spec"]["nodeName"]
            )

    def _unauthorized(self, name: str) -> str:
        """Return the registry's error."""
        reference = parse_image(name)
        path = quote(reference.path, safe="")
        return messages.PULL_UNAUTHORIZED.format(reference=reference, domain=reference.domain, path=path)

    def _schedule_pull(self, node: str, layers: tuple[ImageLayer, ...], now: int, default: int) -> Pull:
        """Compute the times of a pull requested at *now*. Without a bandwidth, it takes *default* nanoseconds."""
        if not self._bandwidth:
            return Pull(now, now, now + default)
        begun = max(now, self._busy.get(node, 0)) if self._serializes else now
        size = self._store.missing_bytes(node, layers)
        done = begun + size * SECOND // self._bandwidth + size * SECOND // UNPACK_RATE
        self._busy[node] = done
        return Pull(now, begun, done)

    def _poll_pull(
        self, pod: Object, container: Object, state: ContainerRuntime, pull: Pull, image: Image, now: int
    ) -> int | None:
        """Return the end time of an unfinished pull, or record the Pulled event and return None."""
        if now < pull.done:
            state.why = reason_for(pod, Code.IMAGE_PULLING, image=container["image"])
            return pull.done
        state.pull = None
        took, waited = (
            format_duration((pull.done - start) // MILLISECOND * MILLISECOND) for start in (pull.begun, pull.requested)
        )
        text = messages.PULLED.format(image=container["image"], took=took, waited=waited, size=image.size)
        self._tools.event(pod, container, state, "Normal", "Pulled", text)
        return None

    def back_off(self, pod: Object, container: Object, state: ContainerRuntime) -> bool:
        """Move a container from ErrImagePull to ImagePullBackOff and return whether its state changed."""
        # The backoff has already been reported.
        if state.reason != PULL:
            return False
        text = messages.PULL_BACK_OFF.format(image=container["image"])
        self._tools.event(pod, container, state, "Normal", "BackOff", text)
        self._tools.event(pod, container, state, "Warning", "Failed", messages.ERROR.format(reason=BACK_OFF))
        state.state, state.reason, state.message = WAITING, BACK_OFF, f"{text}: {PULL}: {state.pull_error}"
        return True

    def _fail(
        self,
        pod: Object,
        container: Object,
        state: ContainerRuntime,
        reason: str,
        event: str,
        message: str,
        event_message: str = "",
    ) -> None:
        self._tools.event(pod, container, state, "Warning", event, event_message or message)
        # A real kubelet also records two events: the cause and the resulting container error.
        self._tools.event(pod, container, state, "Warning", "Failed", messages.ERROR.format(reason=reason))
        state.state, state.reason, state.message = WAITING, reason, message
