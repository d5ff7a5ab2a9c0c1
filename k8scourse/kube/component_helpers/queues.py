"""Tells the metrics that count messages from the others."""

from typing import Any

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object


def reads_queue(scaler: Object) -> bool:
    """Return whether the first trigger of a KEDA object counts messages."""
    return get_path(scaler, "spec.triggers[0].type") in ("rabbitmq", "redis", "kafka", "aws-sqs-queue")


def reading_facts(value: float | None, scaler: Object) -> dict[str, Any]:
    """Return the facts of a reason for a metric that *scaler* has read. None means that there is no single value."""
    if value is None or not reads_queue(scaler) or len(scaler["spec"]["triggers"]) > 1:
        return {"messages": None, "is_empty": False, "value": value}
    return {"messages": (int(value) if value % 1 == 0 else value) or None, "is_empty": not value, "value": None}
