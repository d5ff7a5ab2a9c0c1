"""The TokenReview handler.

Source: pkg/registry/authentication/tokenreview/storage.go
"""

from k8scourse.kube.apiserver import writing
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.reviews.identity import user_fields
from k8scourse.kube.apiserver.tokens.claims import AUDIENCES
from k8scourse.kube.apiserver.tokens.json_web_token import TokenError
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object


def review_token(call: RequestContext) -> Object:
    """Authenticate the token and report the result in the status. Raises ApiError 400 if the token is missing."""
    review = writing.read_body(call, call.request.body)
    review.setdefault("metadata", {})
    spec = review.get("spec") or {}
    if not spec.get("token"):
        raise status.bad_request("token is required for TokenReview in authentication")
    try:
        bearer = call.server.tokens.authenticate(
            spec["token"], spec.get("audiences") or AUDIENCES, call.request_metadata
        )
    except TokenError as error:
        # An invalid token is reported in the status. The loopback token authenticator runs first, so its error is
        # included (server/config.go AuthorizeClientBearerToken).
        first = "invalid bearer token"
        return {**review, "status": {"user": {}, "error": first if str(error) == first else f"[{first}, {error}]"}}
    found = {"authenticated": True, "user": user_fields(bearer.user), "audiences": list(bearer.audiences)}
    return {**review, "status": found}
