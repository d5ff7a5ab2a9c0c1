"""The reason for a request that the API server refuses. It quotes the server's own message."""

import re

from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason

_REPEATED_NAME = re.compile(r'^(\S+ "[^"]*" is (forbidden|invalid)|Operation cannot be fulfilled on \S+ "[^"]*"): ')
_QUOTED_OBJECT = re.compile(r'Invalid value: (\{.*?\}|"map\[.*?\]"): ')
_DENIAL = re.compile(r' cannot \w+ resource "')


def error_text(status: Object) -> str:
    """Return the message of a Status without the name of the object, which is new in each attempt to create a Pod."""
    return _QUOTED_OBJECT.sub("", _REPEATED_NAME.sub("", status.get("message", "")))


def refusal(info: RequestInfo, status: Object) -> Reason:
    """Return the reason for which a client's write was answered with the error *status*."""
    error = error_text(status)
    if info.subresource == "eviction" and not _DENIAL.search(error):
        budgets = [cause.get("message", "") for cause in (status.get("details") or {}).get("causes") or ()]
        facts = {"error": error, "budget": "".join(budgets[:1])}
        return Reason(Code.EVICTION_REFUSED, ("Pod", info.namespace, info.name), facts)
    code = Code.REQUEST_FORBIDDEN if _DENIAL.search(error) else Code.REQUEST_REJECTED
    if "permissions not currently held" in error:
        code = Code.ESCALATION_REFUSED
    causes = tuple((status.get("details") or {}).get("causes") or ())
    # A Secret's values do not belong on the screen.
    if info.resource == "secrets" and "Invalid value" in error:
        error = ""
    resource = f"{info.resource}/{info.subresource}".removesuffix("/")
    request = " ".join(filter(None, [info.verb, resource, info.name]))
    facts = {"request": request, "error": error, "rejection": error and (error, causes)}
    return Reason(code, ("", info.namespace, info.name), facts)
