"""Handlers for review kinds, which return a result in their status and are never stored.

The legacy pod `bindings` resource is handled the same way. No default admission plugin applies to these kinds.
`server.py` checks this table before creating an object.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go
"""

from collections.abc import Callable, Mapping

from k8scourse.kube.apiserver.binding import bind_by_name
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.reviews.access import review_access, review_local_access, review_own_access
from k8scourse.kube.apiserver.reviews.identity import review_identity
from k8scourse.kube.apiserver.reviews.rules import review_rules
from k8scourse.kube.apiserver.reviews.token import review_token
from k8scourse.kube.machinery.objects import Object

REVIEWS: Mapping[str, Callable[[RequestContext], Object]] = {
    "bindings": bind_by_name,
    "subjectaccessreviews.authorization.k8s.io": review_access,
    "selfsubjectaccessreviews.authorization.k8s.io": review_own_access,
    "localsubjectaccessreviews.authorization.k8s.io": review_local_access,
    "selfsubjectrulesreviews.authorization.k8s.io": review_rules,
    "selfsubjectreviews.authentication.k8s.io": review_identity,
    "tokenreviews.authentication.k8s.io": review_token,
}
"""The handler for each resource. Handlers raise ApiError 400 or 422 for an invalid request."""
