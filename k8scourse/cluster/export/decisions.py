"""Keeps the API server of a copy from deciding what depends on objects that the export lacks."""

import re
from dataclasses import replace
from http import HTTPStatus

from k8scourse.cluster.export.coverage import BUDGETS, Coverage
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS
from k8scourse.kube.apiserver.eviction import counts_for_budgets
from k8scourse.kube.apiserver.request import JSON, Request, Response, declined
from k8scourse.kube.apiserver.server import APIServer
from k8scourse.kube.apiserver.writing import parse_body
from k8scourse.kube.kinds.registry import Registry, UnknownResourceError
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.unknown import Unknown, UnknownResultError

_WITHOUT_DEFINITION = ("*", "users", "groups", "uids", "userextras", "signers")
"""What rules can name although no server has a definition of it."""
_VERSION = re.compile(r"^v\d+((alpha|beta)\d+)?\.")
_ANY_GROUP = "*"
"""In a question, this matches only the rules that apply to every API group."""


def lacks_definition(word: str, coverage: Coverage, registry: Registry) -> bool:
    """Return whether *word* may name a custom resource whose definition was not exported."""
    if word in _WITHOUT_DEFINITION or coverage.covers(DEFINITIONS) or coverage.is_whole_cluster:
        return False
    try:
        registry.lookup(word)
    except UnknownResourceError:
        return True
    return False


def qualified_resource(word: str, policy: Policy) -> tuple[str, Unknown | None]:
    """Return a resource that lacks its definition as PLURAL.GROUP.

    Only the word itself and the rules can tell these. If they do not, the second value says why a denial is unknown.
    """
    plural, _, group = word.lower().partition(".")
    rules = [rule for binding in policy.bindings for rule in (policy.role_of(binding) or {}).get("rules") or ()]
    naming = [rule for rule in rules if any(name.partition("/")[0] == plural for name in rule.get("resources") or ())]
    named_groups = {name for rule in naming for name in rule.get("apiGroups") or ()} - {_ANY_GROUP}
    if not group and len(named_groups) == 1:
        return f"{plural}.{min(named_groups)}", None
    resource = f"{plural}.{_VERSION.sub('', group) or _ANY_GROUP}"
    # kubectl also accepts a singular or a short name, whose plural only the definition has.
    is_plural = bool(naming) or plural.endswith("s")
    return resource, None if group and is_plural else Unknown("no definition", (word,))


class Decisions:
    """Serves requests, and answers with an error where the real cluster may decide otherwise."""

    def __init__(self, coverage: Coverage, server: APIServer) -> None:
        self._coverage = coverage
        self._server = server

    def handle(self, request: Request) -> Response:
        """Serve a client's request. If its result is unknown, nothing is changed."""
        earlier = self._server.access_checks
        response = self._decide(request)
        if response.unknown is not None:
            self._server.access_checks = earlier  # Pictures and explanations would report a denial.
        return response

    def _decide(self, request: Request) -> Response:
        info = request.info
        if info.subresource == "eviction":
            return self._evict(request)
        if info.resource.endswith("subjectaccessreviews"):
            return self._review_access(request)
        if info.resource == "selfsubjectrulesreviews":
            return self._review_rules(request)
        return self._authorized(request)

    def _authorized(self, request: Request) -> Response:
        earlier = self._server.access_checks
        try:
            response = self._server.handle(request)
        except UnknownResultError as error:  # A command in a container has sent a request.
            return declined(error.unknown)
        checks = self._server.access_checks
        if response.code == HTTPStatus.FORBIDDEN and checks is not earlier and not checks[-1].allowed:
            return _unless_unknown(response, self._coverage.unknown_access(checks[-1].info.namespace))
        return response

    def _evict(self, request: Request) -> Response:
        info = request.info
        unknown = self._coverage.unknown_in(info.namespace, BUDGETS)
        pod = self._server.storage.get("pods", info.namespace, info.name)
        if unknown is None or pod is None or not counts_for_budgets(pod):
            return self._authorized(request)
        # A budget that is in the copy refuses, whichever others there are.
        trial = self._authorized(replace(request, query={**request.query, "dryRun": "All"}))
        return _unless_unknown(trial, unknown) if trial.ok else trial

    def _review_access(self, request: Request) -> Response:
        response = self._authorized(request)
        if not response.ok:
            return response
        asked = get_path(response.body, "spec.resourceAttributes") or {}
        undefined = None
        word = "" if asked.get("group") else asked.get("resource")
        # kubectl sends a resource that discovery does not list as it was typed, and without a group.
        if word and lacks_definition(word, self._coverage, self._server.registry):
            resource, undefined = qualified_resource(word, self._server.rbac.policy)
            plural, _, group = resource.partition(".")
            spec = {**response.body["spec"], "resourceAttributes": {**asked, "resource": plural, "group": group}}
            response = self._server.handle(replace(request, body={"spec": spec}, content_type=JSON))
        if get_path(response.body, "status.allowed"):
            return response
        return _unless_unknown(response, self._coverage.unknown_access(asked.get("namespace", "")) or undefined)

    def _review_rules(self, request: Request) -> Response:
        response = self._authorized(request)
        rules = get_path(response.body, "status.resourceRules") or ()
        if not response.ok or any(map(_allows_everything, rules)):
            return response
        namespace = get_path(parse_body(request.body), "spec.namespace")
        return _unless_unknown(response, self._coverage.unknown_access(namespace))


def _allows_everything(rule: dict[str, list[str]]) -> bool:
    return all("*" in rule.get(key, ()) for key in ("verbs", "apiGroups", "resources")) and "resourceNames" not in rule


def _unless_unknown(response: Response, unknown: Unknown | None) -> Response:
    return response if unknown is None else declined(unknown)
