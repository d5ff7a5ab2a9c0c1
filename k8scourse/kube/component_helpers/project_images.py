"""Recognition of the programs that the addons simulate, by their image in any registry."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

GATEWAY_PROXY = "gateway-proxy"
KEDA_OPERATOR = "kedacore/keda"
KEDA_METRICS_SERVER = "kedacore/keda-metrics-apiserver"
KEDA_WEBHOOKS = "kedacore/keda-admission-webhooks"
METRICS_SERVER = "metrics-server"
NGINX_CONTROLLER = "ingress-nginx/controller"


def running_pods(pods: Iterable[dict[str, Any]], repository: str) -> Iterator[dict[str, Any]]:
    """Yield those *pods* that are running an image from *repository*."""
    running = (pod for pod in pods if (pod.get("status") or {}).get("phase") == "Running")
    return (pod for pod in running if container_with_image(pod, repository))


def container_with_image(pod: Mapping[str, Any], repository: str) -> dict[str, Any] | None:
    """Return the container of a pod or pod template whose image is from *repository*, or None."""
    return next((one for one in pod["spec"]["containers"] if has_image(one, repository)), None)


def has_image(container: Mapping[str, Any], repository: str) -> bool:
    """Return whether the image of *container* is from *repository*."""
    _, found, rest = f"/{container['image']}".rpartition(f"/{repository}")
    return bool(found) and rest[:1] in ("", ":", "@")


def flags_of(container: Mapping[str, Any]) -> dict[str, str]:
    """Return a container's `--name=value` arguments. A flag without a value is "true"."""
    words = (word.partition("=") for word in container.get("args") or ())
    return {name: value or "true" for name, _, value in words}
