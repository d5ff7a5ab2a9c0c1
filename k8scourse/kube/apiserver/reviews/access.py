"""Handlers for SubjectAccessReview, SelfSubjectAccessReview and LocalSubjectAccessReview.

Source: pkg/registry/authorization/{subjectaccessreview,selfsubjectaccessreview,localsubjectaccessreview}/rest.go
"""

from collections.abc import Callable

from k8scourse.kube.apiserver import field_management, rest, writing
from k8scourse.kube.apiserver.field_management import with_managed_fields
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.reviews.attributes import attributes_from_spec, subject_of
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.kinds.authorization.access_reviews import (
    validate_access_review,
    validate_local_access_review,
    validate_self_access_review,
)
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.objects import Object


def review_access(call: RequestContext) -> Object:
    """Check access for the user and groups in the spec. Raises ApiError 400 or 422."""
    review = _read(call, validate_access_review)
    return _evaluate(call, review, subject_of(review["spec"]))


def review_own_access(call: RequestContext) -> Object:
    """Check access for the requesting user. Raises ApiError 400 or 422."""
    return _evaluate(call, _read(call, validate_self_access_review), call.user)


def review_local_access(call: RequestContext) -> Object:
    """Check another user's access within one namespace. Raises ApiError 400 or 422."""
    # This resource is namespaced, so a Role can grant it to namespace administrators.
    review = _read(call, validate_local_access_review)
    return _evaluate(call, review, subject_of(review["spec"]))


def _read(call: RequestContext, validate: Callable[[Object], list[FieldError]]) -> Object:
    review = writing.read_body(call, call.request.body)
    review.setdefault("spec", {})
    rest.match_namespace(review, call.resource, call.namespace)
    for name in ("creationTimestamp", "uid", "selfLink", "deletionTimestamp", "deletionGracePeriodSeconds"):
        review["metadata"].pop(name, None)
    # Upstream validates the object with managedFields already populated.
    call.ownership = field_management.ownership_for_create(call, review)
    shown = with_managed_fields(review, call.ownership, call.server.kind_of(call.resource))
    errors = validate(shown)
    if errors:
        raise status.invalid(f".{call.resource.group}", "", errors)  # Kubernetes leaves out the kind here
    return review


def _evaluate(call: RequestContext, review: Object, subject: UserInfo) -> Object:
    info, errors = attributes_from_spec(review["spec"])
    # Use the same authorizer as real requests so that the results agree.
    verdict = call.server.authorize(subject, info)
    result: Object = {"allowed": verdict.allowed}
    if verdict.reason:
        result["reason"] = verdict.reason
    if errors:
        result["evaluationError"] = errors
    return {**review, "status": result}
