"""etcd's error messages and gRPC status codes (etcd-io/etcd: api/v3rpc/rpctypes/error.go)."""

from k8scourse.errors import K8sCourseError


class EtcdError(K8sCourseError):
    """Raised if etcd rejects a request or cannot serve it."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(message)
        self.code = code
        self.message = message

    @property
    def is_unavailable(self) -> bool:
        """Whether the cluster was unavailable, as opposed to the request being invalid."""
        return self.code == UNAVAILABLE


INVALID = "InvalidArgument"
OUT_OF_RANGE = "OutOfRange"
EXHAUSTED = "ResourceExhausted"
NOT_FOUND = "NotFound"
PRECONDITION = "FailedPrecondition"
DENIED = "PermissionDenied"
UNAVAILABLE = "Unavailable"


def _server_error(code: str, text: str) -> tuple[str, str]:
    return code, f"etcdserver: {text}"


EMPTY_KEY = _server_error(INVALID, "key is not provided")
KEY_NOT_FOUND = _server_error(INVALID, "key not found")
VALUE_PROVIDED = _server_error(INVALID, "value is provided")
LEASE_PROVIDED = _server_error(INVALID, "lease is provided")
TOO_MANY_OPERATIONS = _server_error(INVALID, "too many operations in txn request")
DUPLICATE_KEY = _server_error(INVALID, "duplicate key given in txn request")
REQUEST_TOO_LARGE = _server_error(INVALID, "request is too large")
COMPACTED = _server_error(OUT_OF_RANGE, "mvcc: required revision has been compacted")
FUTURE_REVISION = _server_error(OUT_OF_RANGE, "mvcc: required revision is a future revision")
NO_SPACE = _server_error(EXHAUSTED, "mvcc: database space exceeded")

LEASE_NOT_FOUND = _server_error(NOT_FOUND, "requested lease not found")
LEASE_EXISTS = _server_error(PRECONDITION, "lease already exists")
LEASE_TTL_TOO_LARGE = _server_error(OUT_OF_RANGE, "too large lease TTL")

MEMBER_NOT_FOUND = _server_error(NOT_FOUND, "member not found")
BAD_URLS = _server_error(INVALID, "given member URLs are invalid")
PEER_URL_EXISTS = _server_error(PRECONDITION, "Peer URLs already exists")
NOT_ENOUGH_STARTED = _server_error(PRECONDITION, "re-configuration failed due to not enough started members")
NO_LEARNER = _server_error(PRECONDITION, "can only promote a learner member")
LEARNER_NOT_READY = _server_error(PRECONDITION, "can only promote a learner member which is in sync with leader")
TOO_MANY_LEARNERS = _server_error(PRECONDITION, "too many learner members in cluster")
NOT_FOR_LEARNER = _server_error(PRECONDITION, "rpc not supported for learner")
BAD_TRANSFEREE = _server_error(PRECONDITION, "bad leader transferee")

NO_ROOT_USER = _server_error(PRECONDITION, "root user does not exist")
NO_ROOT_ROLE = _server_error(PRECONDITION, "root user does not have root role")
USER_EXISTS = _server_error(PRECONDITION, "user name already exists")
USER_EMPTY = _server_error(INVALID, "user name is empty")
USER_NOT_FOUND = _server_error(PRECONDITION, "user name not found")
ROLE_EXISTS = _server_error(PRECONDITION, "role name already exists")
ROLE_NOT_FOUND = _server_error(PRECONDITION, "role name not found")
ROLE_EMPTY = _server_error(INVALID, "role name is empty")
AUTH_FAILED = _server_error(INVALID, "authentication failed, invalid user ID or password")
AUTH_NOT_ENABLED = _server_error(PRECONDITION, "authentication is not enabled")
AUTH_MANAGEMENT = _server_error(INVALID, "invalid auth management")
PERMISSION_DENIED = _server_error(DENIED, "permission denied")

WRONG_DOWNGRADE_VERSION = _server_error(INVALID, "wrong downgrade target version format")
INVALID_DOWNGRADE_TARGET = _server_error(INVALID, "invalid downgrade target version")
DOWNGRADE_IN_PROCESS = _server_error(PRECONDITION, "cluster has a downgrade job in progress")

NO_LEADER = _server_error(UNAVAILABLE, "no leader")
TIMED_OUT = _server_error(UNAVAILABLE, "request timed out")
UNHEALTHY = _server_error(UNAVAILABLE, "unhealthy cluster")
STOPPED = _server_error(UNAVAILABLE, "server stopped")
BUMP_NEEDS_MARK = "--mark-compacted required if --revision-bump > 0"
"""The error that etcdutl prints if only one of the two flags is given."""
