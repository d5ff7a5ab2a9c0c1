"""Audit policies (audit.k8s.io/v1). The first matching rule determines what is logged.

Sources: staging/src/k8s.io/apiserver/pkg/audit/policy/{checker,reader}.go, pkg/apis/audit/validation/validation.go
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery import field, status
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.names import is_dns1123_subdomain
from k8scourse.kube.machinery.objects import Object

# In ascending order of detail; each level includes the previous one.
NONE, METADATA, REQUEST, REQUEST_RESPONSE = LEVELS = ("None", "Metadata", "Request", "RequestResponse")
RECEIVED, STARTED, COMPLETE, _ = STAGES = ("RequestReceived", "ResponseStarted", "ResponseComplete", "Panic")

LOG_ALL_POLICY: Object = {
    "apiVersion": "audit.k8s.io/v1",
    "kind": "Policy",
    "omitStages": [RECEIVED],
    "rules": [{"level": METADATA}],
}
"""A policy that logs the metadata of every request once."""

_POLICY_FIELDS = ("apiVersion", "kind", "metadata", "rules", "omitStages", "omitManagedFields")
_RULE_FIELDS = ("level", "users", "userGroups", "verbs", "resources", "namespaces", "nonResourceURLs")
_RULE_FIELDS = (*_RULE_FIELDS, "omitStages", "omitManagedFields")


class RequestAuditConfig(NamedTuple):
    """The audit settings for one request."""

    level: str
    omitted_stages: Sequence[str] = ()
    omits_managed_fields: bool = False


class AuditPolicy:
    """The rules of one Policy."""

    def __init__(self, manifest: Object) -> None:
        """Parse *manifest*. Raises ApiError 400 if it is not a Policy, or 422 if it is invalid.

        Unlike a real server, this rejects unknown fields so that typos are noticed.
        """
        # A missing apiVersion is a common mistake, so report the actual value.
        if (manifest.get("apiVersion"), manifest.get("kind")) != ("audit.k8s.io/v1", "Policy"):
            found = f"{manifest.get('apiVersion')}, Kind={manifest.get('kind')}"
            raise status.bad_request(f"unknown group version field {found} in policy")
        rules = manifest.get("rules") or []
        unknown = [f'unknown field "{key}"' for key in manifest if key not in _POLICY_FIELDS]
        for index, rule in enumerate(rules):
            unknown += [f'unknown field "rules[{index}].{key}"' for key in rule if key not in _RULE_FIELDS]
        if unknown:
            raise status.bad_request(f"strict decoding error: {', '.join(unknown)}")
        errors = list(_validate_policy(manifest, rules))
        if errors:
            raise status.invalid("Policy.audit.k8s.io", "", errors)
        # An empty policy would silently disable logging.
        if not rules:
            raise status.bad_request("loaded illegal policy with 0 rules")
        self._policy, self._rules = manifest, rules

    def evaluate(self, user: UserInfo | None, info: RequestInfo) -> RequestAuditConfig:
        """Return the audit settings for a request. *user* is None if authentication failed."""
        everywhere = self._policy.get("omitStages") or []
        managed = bool(self._policy.get("omitManagedFields"))
        # The first matching rule wins.
        for rule in self._rules:
            if rule_matches(rule, user, info):
                own = rule.get("omitManagedFields")
                # omitStages is combined; for omitManagedFields, the rule overrides the policy.
                stages = (*everywhere, *(rule.get("omitStages") or ()))
                return RequestAuditConfig(rule["level"], stages, managed if own is None else own)
        # Requests that match no rule are not logged.
        return RequestAuditConfig(NONE)


def rule_matches(rule: Object, user: UserInfo | None, info: RequestInfo) -> bool:
    """Return whether a rule matches the request. Omitted fields match everything."""
    # An unauthenticated request matches only rules without users or groups.
    if rule.get("users") and (user is None or user.name not in rule["users"]):
        return False
    if rule.get("userGroups") and (user is None or not set(user.groups) & set(rule["userGroups"])):
        return False
    if rule.get("verbs") and info.verb not in rule["verbs"]:
        return False
    # Resource rules never match non-resource URLs such as /healthz, and vice versa.
    if rule.get("namespaces") or rule.get("resources"):
        return info.is_resource_request and _matches_resource(rule, info)
    if rule.get("nonResourceURLs"):
        urls = rule["nonResourceURLs"]
        return not info.is_resource_request and any(_covers(url, info.path) for url in urls)
    return True


def _matches_resource(rule: Object, info: RequestInfo) -> bool:
    if rule.get("namespaces") and info.namespace not in rule["namespaces"]:
        return False
    # In RBAC the group is a list of its own; here each item has one, and "" is the core group.
    groups = [item for item in rule.get("resources") or () if (item.get("group") or "") in (info.group, "*")]
    return not rule.get("resources") or any(_in_group(item, info) for item in groups)


def _in_group(item: Object, info: RequestInfo) -> bool:
    if not item.get("resources"):
        return True
    if item.get("resourceNames") and info.name not in item["resourceNames"]:
        return False
    known = {"*", f"{info.resource}/*", f"{info.resource}/{info.subresource}" if info.subresource else info.resource}
    if info.subresource:
        known.add(f"*/{info.subresource}")
    return any(resource in known for resource in item["resources"])


def _covers(url: str, path: str) -> bool:
    # Validation ensures that a wildcard appears only at the end.
    return url in ("*", path) or (url.endswith("*") and path.startswith(url.rstrip("*")))


def _validate_policy(policy: Object, rules: Sequence[Object]) -> Iterator[FieldError]:
    yield from _validate_stages("omitStages", policy.get("omitStages") or ())
    for index, rule in enumerate(rules):
        path, level = f"rules[{index}]", rule.get("level")
        if not level:
            yield field.required(f"{path}.level", "")
        elif level not in LEVELS:
            yield field.not_supported(f"{path}.level", level, LEVELS)
        yield from _validate_urls(f"{path}.nonResourceURLs", rule.get("nonResourceURLs") or ())
        for item in rule.get("resources") or ():
            yield from _validate_resources(f"{path}.resources", item)
        yield from _validate_stages(f"{path}.omitStages", rule.get("omitStages") or ())
        if rule.get("nonResourceURLs") and (rule.get("resources") or rule.get("namespaces")):
            text = "rules cannot apply to both regular resources and non-resource URLs"
            yield field.invalid(f"{path}.nonResourceURLs", rule["nonResourceURLs"], text)


def _validate_urls(path: str, urls: Sequence[str]) -> Iterator[FieldError]:
    for index, url in enumerate(urls):
        if url != "*" and not url.startswith("/"):
            yield field.invalid(f"{path}[{index}]", url, "non-resource URL rules must begin with a '/' character")
        if "*" in url[:-1]:
            text = "non-resource URL wildcards '*' must be the final character of the rule"
            yield field.invalid(f"{path}[{index}]", url, text)


def _validate_resources(path: str, item: Object) -> Iterator[FieldError]:
    group = item.get("group") or ""
    texts = is_dns1123_subdomain(group) if group not in ("", "*") else ()
    if texts:
        yield field.invalid(f"{path}.group", group, ",".join(texts))
    if item.get("resourceNames") and not item.get("resources"):
        text = "using resourceNames requires at least one resource"
        yield field.invalid(f"{path}.resourceNames", item["resourceNames"], text)


def _validate_stages(path: str, stages: Sequence[str]) -> Iterator[FieldError]:
    for index, stage in enumerate(stages):
        if stage not in STAGES:
            yield field.invalid(f"{path}[{index}]", stage, f"allowed stages are {','.join(STAGES)}")
