"""Makes `get` and `describe` fail on the copy of a real cluster if that cluster may have other objects to show."""

from collections.abc import Sequence

from k8scourse.kube.kubectl.errors import UnknownOutcomeError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.status import ApiError


def with_unknown_reads(session: Session, errors: Sequence[Exception], *, has_objects: bool) -> list[Exception]:
    """Return a command's errors, with one in place of each NotFound if what it has read is incomplete or made up."""
    session.api.left_out = None  # These commands only show a list, and a note says what it lacks.
    gaps = session.api.gaps
    # `all` asks for an overview of whatever there is, so only a note names its missing kinds.
    if has_objects and "all" in "".join(session.words[:1]).split(","):
        gaps = [gap for gap in gaps if "all" not in session.resource(gap.resources[0]).categories]
    if not gaps or any(isinstance(error, UnknownOutcomeError) for error in errors):
        return list(errors)
    others = [error for error in errors if not (isinstance(error, ApiError) and error.reason == "NotFound")]
    return [*others, UnknownOutcomeError(gaps[0])]
