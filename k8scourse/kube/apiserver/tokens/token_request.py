"""Issues service account tokens through POST serviceaccounts/token (TokenRequest).

Sources: pkg/registry/core/serviceaccount/storage/token.go, pkg/apis/authentication/validation/validation.go
"""

from typing import NamedTuple

from k8scourse.kube.apiserver import writing
from k8scourse.kube.apiserver.decode import decode
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.tokens.claims import AUDIENCES, bound_claims, validity
from k8scourse.kube.apiserver.tokens.json_web_token import sign
from k8scourse.kube.machinery import field, status
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time

KIND = "TokenRequest.authentication.k8s.io"
SECOND = 1_000_000_000
DEFAULT_SECONDS = 3600
MIN_EXPIRATION_SECONDS, MAX_EXPIRATION_SECONDS = 600, 2**32
"""The bounds of a token's lifetime, in seconds."""
_CREDENTIAL_ID_ANNOTATION = "authentication.kubernetes.io/issued-credential-id"


class _BodyKind(NamedTuple):
    """The group, version and kind of TokenRequest, which has no ResourceInfo because it is not a resource."""

    group: str = "authentication.k8s.io"
    version: str = "v1"
    kind: str = "TokenRequest"


def create_token(call: RequestContext) -> tuple[int, Object]:
    """Issue the token described by the TokenRequest in the body. Raises ApiError."""
    if call.info.verb != "create":
        raise status.method_not_supported("serviceaccounts/token", call.info.verb)
    request = _decode_request(call)
    attributes = call.admission_attributes("CREATE", request, None)
    # As for any object, validation runs between mutating and validating admission.
    writing.mutating_admission(attributes)
    account = _account(call, request)
    spec = request["spec"]
    # The default audience is the API server.
    spec["audiences"] = spec.get("audiences") or list(AUDIENCES)
    errors = validate_token_request(request)
    if errors:
        raise status.invalid(KIND, "", errors)
    writing.validating_admission(attributes)
    now, seconds = call.server.engine.now, spec["expirationSeconds"]
    bound = _bound_objects(call, spec.get("boundObjectRef"))
    identifier = call.names.uid(call.namespace, "TokenRequest", call.info.name)
    # The default projected token of a pod is extended to one year; see claims.py.
    period = validity(now // SECOND, seconds, spec["audiences"], is_for_pod="pod" in bound)
    claims = bound_claims(account, bound, period, spec["audiences"], identifier)
    # Lets the audit log trace a leaked token to the request that issued it.
    call.request_metadata.annotations[_CREDENTIAL_ID_ANNOTATION] = f"JTI={identifier}"
    request["metadata"]["creationTimestamp"] = format_time(now)
    # Report the requested expiration even if the token is valid for longer, because kubelets use it to schedule
    # renewal.
    ends = format_time(now + seconds * SECOND)
    request["status"] = {"token": sign(claims, call.server.engine.secret), "expirationTimestamp": ends}
    return 201, request


def validate_token_request(request: Object) -> list[FieldError]:
    """Validate the requested token lifetime."""
    path, seconds = "spec.expirationSeconds", request["spec"]["expirationSeconds"]
    if seconds < MIN_EXPIRATION_SECONDS:
        return [field.invalid(path, seconds, "may not specify a duration less than 10 minutes")]
    if seconds > MAX_EXPIRATION_SECONDS:
        return [field.invalid(path, seconds, "may not specify a duration larger than 2^32 seconds")]
    return []


def _decode_request(call: RequestContext) -> Object:
    """Decode the request body and apply defaults."""
    body = call.request.body
    mode = call.request.query.get("fieldValidation") or "Warn"
    request, warnings = decode(body if isinstance(body, dict) else {}, _BodyKind(), call.server.schemas, mode)
    call.warnings.extend(warnings)
    request.setdefault("metadata", {})
    spec = request.setdefault("spec", {})
    if spec.get("expirationSeconds") is None:
        spec["expirationSeconds"] = DEFAULT_SECONDS
    return request


def _account(call: RequestContext, request: Object) -> Object:
    """Return the service account in the URL, checking that any name, namespace and UID in the body match it."""
    metadata, name = request["metadata"], call.info.name
    for key, requested in (("name", name), ("namespace", call.namespace)):
        if metadata.get(key) and metadata[key] != requested:
            text = f"must match the service account {key} if specified"
            raise status.invalid(KIND, name, [field.invalid(f"metadata.{key}", metadata[key], text)])
    account = call.server.read(call.resource, call.namespace, name)
    own = account["metadata"]
    if metadata.get("uid") and metadata["uid"] != own["uid"]:
        text = f"the UID in the token request ({metadata['uid']}) does not match the UID of the service account"
        raise status.conflict(KIND, name, f"{text} ({own['uid']})")
    metadata.update({key: own[key] for key in ("name", "namespace", "uid")})
    return account


def _bound_objects(call: RequestContext, reference: Object | None) -> dict[str, Object]:
    """Return the object to bind the token to, plus the node for a pod. Raises ApiError if it is missing or
    mismatched.
    """
    if not reference:
        return {}
    kind, name = reference.get("kind") or "", reference.get("name") or ""
    group, _, version = (reference.get("apiVersion") or "").rpartition("/")
    resource = {"Pod": "pods", "Node": "nodes", "Secret": "secrets"}.get(kind)
    # A token can be bound only to a Pod, Node or Secret.
    if resource is None or group:
        raise status.bad_request(f"cannot bind token to object of type {group}/{version}, Kind={kind}")
    storage = call.server.storage
    obj = storage.get(resource, "" if kind == "Node" else call.namespace, name)
    if obj is None:
        raise status.not_found(resource, name)
    bound = {kind.lower(): obj}
    if kind == "Pod":
        account, node = call.info.name, obj["spec"].get("nodeName")
        # A pod must not get a token of an account that it does not run as.
        if obj["spec"].get("serviceAccountName") != account:
            text = f"cannot bind token for serviceaccount {go_quote(account)} to pod running with different"
            raise status.bad_request(f"{text} serviceaccount name.")
        if node:
            # The token includes the node name even if the Node has been deleted.
            bound["node"] = storage.get("nodes", "", node) or {"metadata": {"name": node}}
    # A UID mismatch means that the object was recreated under the same name.
    uid = reference.get("uid")
    if uid and uid != obj["metadata"]["uid"]:
        text = f"the UID in the bound object reference ({uid}) does not match the UID in record. "
        raise status.conflict(kind, name, f"{text}The object might have been deleted and then recreated")
    return bound
