"""Warnings and audit data collected while handling a request."""

from dataclasses import dataclass, field

from k8scourse.kube.apiserver.audit.log import AuditEvent


@dataclass(slots=True)
class RequestMetadata:
    """The warnings and audit data for one request.

    `server.py` creates one per request, and handlers add to it.
    """

    warnings: list[str] = field(default_factory=list)
    """Sent to the client as Warning headers."""
    annotations: dict[str, str] = field(default_factory=dict)
    """For the audit log."""
    record: AuditEvent | None = None
    """The audit event, or None if the request is not audited."""
    user: str = ""
    """The effective user, once authenticated."""
