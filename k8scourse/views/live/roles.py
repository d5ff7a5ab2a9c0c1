"""One request on its way from a subject through a binding and a role to an object, and the link at which it fails."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple, Self

from k8scourse.analysis.access.denials import denial_reason
from k8scourse.analysis.access.subjects import (
    GROUP,
    SERVICE_ACCOUNT,
    USER,
    Subject,
    is_default,
    parse_subject,
    subject_of,
)
from k8scourse.analysis.system_objects import is_system, is_system_namespace
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.authorization.rbac import AccessCheck, find_grant
from k8scourse.kube.apiserver.authorization.rules import (
    Rule,
    group_matches,
    name_matches,
    resource_matches,
    verb_matches,
)
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.live.diagram import Box, Line, Match, Rect, Row
from k8scourse.views.live.object_keys import Objects, key_beside, key_of, label_of
from k8scourse.views.live.placed import (
    FOLD,
    HEIGHT,
    LINE,
    WIDTH,
    Label,
    Part,
    Wire,
    WireStyle,
    folded,
    placed_scene,
    stacked,
)
from k8scourse.views.live.scene import Caption, Knows, Scene, State
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.wording import cause_of, event_for

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_ROLES = ("Role", "ClusterRole")
_BINDINGS = ("RoleBinding", "ClusterRoleBinding")
_SHAPES = {USER: "person", GROUP: "people", SERVICE_ACCOUNT: "robot"}
_LIST_BINDINGS = "kubectl get rolebindings,clusterrolebindings -A -o wide"
_UNWANTED_VERDICTS = {"Allowed": "Allowed, but should not be", "Forbidden": "Forbidden, as it should be"}
"""Without these words, a red "Allowed" and a green "Forbidden" look like mistakes."""
_MAX_CHAINS = 3
_MAX_OTHERS = 2
_MAX_RULES_IN_REQUEST = 3
_MAX_RULES = 5

# The places in the picture of a request.
_BOUNDARY = Rect(0, 28, 0, 194)
_MIDDLE = 134
_SUBJECT = Rect(0, 0, 92, 0).around(_MIDDLE + 16, 100)
_BINDING = Rect(104, 0, 122, 0).around(_MIDDLE, 76)
_ROLE = Rect(252, 0, 172, 0)
_TARGET = Rect(458, 0, 96, 0).around(_MIDDLE, 76)
_LANES = {"Who": Rect(0, 0, 90, 0), "Where": Rect(98, 0, 134, 0), "What is allowed": Rect(244, 0, 188, 0)}
_TARGET_LANE = Rect(452, 0, 108, 0)


class _Chain(NamedTuple):
    """A binding and its role. A role may have no binding, and a binding's role may not exist."""

    binding: Object | None
    role: Object | None

    @property
    def obj(self) -> Object:
        return self.binding or self.role or {}

    @property
    def subjects(self) -> list[Subject]:
        return [subject_of(entry, _namespace(self.binding)) for entry in (self.binding or {}).get("subjects") or ()]

    @property
    def role_reference(self) -> tuple[str, str]:
        """The kind and the name of the role."""
        if self.binding:
            return self.binding["roleRef"]["kind"], self.binding["roleRef"]["name"]
        return self.obj["kind"], label_of(self.obj)

    @property
    def rules(self) -> list[Rule]:
        return (self.role or {}).get("rules") or []

    def is_known(self, knows: Knows) -> bool:
        """Return whether the learner has seen all that is in it. The built-in roles are no secret."""
        knows_role = not self.role or is_default(self.role) or knows(key_of(self.role), "rules")
        knows_binding = not self.binding or all(knows(key_of(self.binding), path) for path in ("subjects", "roleRef"))
        return bool(self.obj) and knows_role and knows_binding


class RoleSceneBuilder(SceneBuilder):
    """Follows the latest request, and asks it again in each frame. Before the first, it shows who has which role."""

    kinds = (*_BINDINGS, *_ROLES, "ServiceAccount", "Pod")
    _seen: Sequence[AccessCheck] = ()
    _next_decision = 0
    _asked: AccessCheck | None = None
    _has_captions = True

    def fork(self) -> Self:
        clone = super().fork()
        clone._has_captions = False  # A test says itself what was refused.
        return clone

    def tells_about(self, kind: str, author: str) -> bool:
        return kind != "Pod" and self.needs(kind)

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        checks = [check for check in cluster.view.access_checks if check not in self._seen]
        self._seen = cluster.view.access_checks
        told = set()
        for check in checks:
            self._asked = check
            # A frame has the present roles, which must not contradict the caption.
            is_current = check.policy is cluster.view.policy
            if self._has_captions and is_current and (caption := _caption_of(check)).text not in told:
                told.add(caption.text)
                yield caption
        # Admission, and the check against escalation, can still refuse a request that RBAC allows.
        for decision in cluster.view.journal.since(self._next_decision):
            is_refusal = decision.reason.code in (Code.REQUEST_REJECTED, Code.ESCALATION_REFUSED, Code.EVICTION_REFUSED)
            if is_refusal and (event := event_for(decision.reason, {})):
                self._asked = None
                yield Caption(
                    event.sentence.replace("{}", event.subject), cause=event.cause, is_finding=event.is_finding
                )
        self._next_decision = cluster.view.journal.end

    def caveats(self, cluster: BaseCluster) -> list[str]:
        coverage = cluster.view.coverage
        unknown = None if coverage is None else coverage.unknown_access(self.namespace)
        return [f"Further permissions are unknown. {unknown}"] if unknown else []

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        ordered = [objects[key] for key in sorted(objects)]
        policy = Policy(*([obj for obj in ordered if obj["kind"] == kind] for kind in (*_ROLES, *_BINDINGS)))
        chains = _own_chains(policy)
        if self.namespace:
            chains = _chains_for(self.namespace, chains)
        check = self._asked
        is_plain = "plain" in self.fields
        # Another authorizer, such as that for nodes, needs no role.
        if check and check.allowed == bool(find_grant(check.policy, check.user, check.info)):
            request = _Request(check, policy, chains, is_plain=is_plain)
            parts = [*request.ends(), *request.links(), *request.others(chains, objects)]
            if is_plain:
                parts = list(_in_lanes(parts, _boundary(check.info.namespace, _TARGET_LANE, "target")))
            if "unwanted" in self.fields:
                scene = placed_scene("unwanted request", list(map(_as_unwanted, parts)))
            else:
                scene = placed_scene("roles", parts)
            return replace(scene, from_outside=partial(request.from_outside, objects))
        return replace(
            _scene_at_rest(chains, objects, is_plain=is_plain),
            from_outside=lambda knows: _scene_at_rest([chain for chain in chains if chain.is_known(knows)], objects),
        )


def _scene_at_rest(chains: Sequence[_Chain], objects: Objects, *, is_plain: bool = False) -> Scene:
    if not chains:
        return Scene(hint="Send a request as somebody else, with --as, and it appears here.")
    is_single = len(chains) == 1 and [subject.kind for subject in chains[0].subjects] == [USER]
    parts = list(_single_chain(chains[0], is_plain=is_plain) if is_single else _overview(chains, objects))
    return placed_scene("roles", list(_in_lanes(parts, None)) if is_single and is_plain else parts)


def _in_lanes(parts: Sequence[Part], target: Box | None) -> Iterator[Part]:
    """Put each link of a chain below the question that it answers. Only the *target* keeps its namespace."""
    has_footer = any(isinstance(part, Box) and part.shape == "folded" for part in parts)
    top, bottom, drop = (_BOUNDARY.y, HEIGHT - _MAX_OTHERS * FOLD, 6) if has_footer else (38, HEIGHT - 4, 30)
    lanes = {at: Box(f"//lane {text}", text, shape="lane", members=()) for text, at in _LANES.items()}
    if target:
        lanes[_TARGET_LANE] = target
    for at, lane in lanes.items():
        width = WIDTH - at.x if at == max(lanes) else at.width
        yield replace(lane, at=Rect(at.x, top, width, bottom - top))
    for part in parts:
        if isinstance(part, Wire):
            yield part._replace(points=[(x, y + drop) for x, y in part.points])
        elif isinstance(part, Box) and part.shape in ("verdict", "folded"):
            yield part
        elif isinstance(part, Box) and part.at and part.members is None:
            height = max(part.at.height, 124) if part.shape in ("scope", "role") else part.at.height
            yield replace(part, at=part.at.around(part.at.left[1] + drop, height))


def _as_unwanted(part: Part) -> Part:
    """Exchange good and bad in a part of a request that should be refused."""
    if isinstance(part, Wire):
        # A link that holds does no harm, unless it is the last one.
        passing = "breach" if part.key == "target" else "plain"
        styles: dict[WireStyle, WireStyle] = {"allowed": passing, "broken": "repelled"}
        return part._replace(style=styles.get(part.style, part.style))
    if not isinstance(part, Box):
        return part
    states: dict[State, State] = {"ready": "failing", "failing": "ready"}
    rows = [row._replace(is_unwanted=True) if isinstance(row, Match) else row for row in part.rows]
    name = _UNWANTED_VERDICTS.get(part.name, part.name) if part.shape == "verdict" else part.name
    return replace(part, name=name, state=states.get(part.state, part.state), rows=rows)


def _caption_of(check: AccessCheck) -> Caption:
    info = check.info
    user = check.user.name.removeprefix("system:serviceaccount:")
    action = f"{info.verb} {_resource(info)}.{info.group}".removesuffix(".")
    if info.name:
        action += f" {info.name}"
    who = f"the user **{user}**" if user == check.user.name else f"the ServiceAccount **{user}**"
    sentence = (
        f"The **API server** {'allows' if check.allowed else 'forbids'} {who} to `{action}` {_scope(info.namespace)}."
    )
    if not check.allowed:
        return Caption(sentence, cause=cause_of(denial_reason(check.policy, check.user, info), {}))
    if (match := find_grant(check.policy, check.user, info)) is None:
        return Caption(sentence)
    return Caption(
        sentence, cause=f"The {match.grant.binding['kind']} **{label_of(match.grant.binding)}** grants that."
    )


def _own_chains(policy: Policy) -> list[_Chain]:
    """Return the learner's bindings and unbound roles, beginning with the one that was written last."""
    chains = [_Chain(binding, policy.role_of(binding)) for binding in policy.bindings]
    bound = {key_of(chain.role) for chain in chains if chain.role}
    roles = [*policy.roles.values(), *policy.cluster_roles.values()]
    chains += [_Chain(None, role) for role in roles if key_of(role) not in bound]
    own = [chain for chain in chains if not _is_built_in(chain)]
    return sorted(own, key=lambda chain: -max(int(obj["metadata"]["resourceVersion"]) for obj in chain if obj))


def _chains_for(namespace: str, chains: Sequence[_Chain]) -> list[_Chain]:
    """Return the chains that can apply in a namespace, beginning with those that are defined there."""

    def distance(chain: _Chain) -> tuple[bool, bool]:
        has_own_subject = any(subject.namespace == namespace for subject in chain.subjects)
        return chain.obj["metadata"].get("namespace") != namespace, not has_own_subject

    return sorted((one for one in chains if one.obj["metadata"].get("namespace", "") in ("", namespace)), key=distance)


def _is_built_in(chain: _Chain) -> bool:
    is_for_addons = bool(chain.subjects) and all(is_system_namespace(subject.namespace) for subject in chain.subjects)
    return is_for_addons or is_default(chain.obj) or is_system(chain.obj)


class _Request:
    """A request under the roles of one frame, with the chain that allows it, or else comes closest."""

    def __init__(self, check: AccessCheck, policy: Policy, chains: Sequence[_Chain], *, is_plain: bool) -> None:
        self._is_plain = is_plain
        self._check = check
        self._info = info = check.info
        self._who = parse_subject(check.user.name)
        self._chains = chains
        self._grants = {key_of(grant.binding): grant for grant in policy.grants(check.user)}
        self._match = find_grant(policy, check.user, info)
        if self._match:
            self._chain = _Chain(self._match.grant.binding, self._match.grant.role)
            return
        blamed = "/".join(denial_reason(policy, check.user, info).subject)
        candidates = [chain for chain in chains if key_of(chain.obj) == blamed]
        candidates = candidates or [chain for chain in chains if key_of(chain.obj) in self._grants or not chain.binding]
        self._chain = min(candidates, key=self._distance, default=_Chain(None, None))

    def _distance(self, chain: _Chain) -> tuple[int, bool]:
        misses = sum(not match.fits for match in _closest_rule(chain.rules, self._info)) if chain.rules else 3
        return misses + (not chain.binding) + (not self._reaches_target(chain)), not chain.binding

    def _reaches_target(self, chain: _Chain) -> bool:
        return _namespace(chain.obj) in ("", self._info.namespace)

    def ends(self) -> Iterator[Part]:
        """Yield the verdict, the subject and the object."""
        info = self._info
        verdict = "Allowed" if self._match else "Forbidden"
        if bool(self._match) != self._check.allowed:
            verdict = f"Now {verdict.lower()}"
        target = f"{_resource(info)} “{info.name}”" if info.name else _resource(info)
        if self._is_plain and info.name:
            target = f"“{info.name}”"  # The object's box names the resource.
        question = f"May {self._who.name} {info.verb} {target} {_scope(info.namespace)}?"
        state = "ready" if self._match else "failing"
        yield Box("//request", verdict, kind=question, state=state, shape="verdict", at=Rect(0, 0, WIDTH, FOLD))
        subject = _subject_box(self._who, _SUBJECT)
        groups = [group for group in self._check.user.groups if not group.startswith("system:")]
        yield replace(subject, rows=[Row("User in group"), Row(", ".join(groups))]) if groups else subject
        group = "" if self._is_plain else f"API: {info.group or 'core'}"
        facts = info.subresource and f"/{info.subresource}", info.name, group
        rows = [Row(fact) for fact in facts if fact]
        yield Box("//target", info.resource, rows=rows, state="ready" if self._match else "plain", at=_TARGET)

    def from_outside(self, objects: Objects, knows: Knows) -> Scene:
        """Return the request with those links that the learner has written or looked up."""
        chain = self._chain
        if chain.is_known(knows):
            links = self.links(compares=False)
        elif chain.role and knows(key_of(chain.role), "rules"):
            links = self._only_role()
        else:
            links = self._closed()
        others = self.others([other for other in self._chains if other.is_known(knows)], objects)
        return placed_scene("roles", [*self.ends(), *links, *others])

    def _only_role(self) -> Iterator[Part]:
        """Yield the role, behind a box in place of its binding."""
        rows = _rule_rows(self._chain.rules)
        role = _role_place(rows)
        yield Box("//binding", "?", rows=[Row("binding")], shape="unknown", at=_BINDING)
        yield _role_box(self._chain, rows, role)
        yield Wire("subject", [(70, _MIDDLE), _BINDING.left])
        yield Wire("role", [_BINDING.right, role.left])
        yield _link("target", role.right[0], _TARGET.x, holds=bool(self._match), is_reached=True)
        yield _boundary(self._info.namespace, _BOUNDARY._replace(x=450, width=WIDTH - 450), "target")

    def _closed(self) -> Iterator[Part]:
        """Yield one box in place of the chain, which the learner is to look up."""
        place = Rect(170, 0, 200, 0).around(_MIDDLE, 90)
        yield Box("//chain", "?", rows=[Row("bindings and roles")], shape="unknown", at=place)
        yield Wire("subject", [(70, _MIDDLE), place.left])
        yield _link("target", place.right[0], _TARGET.x, holds=bool(self._match), is_reached=True)
        yield _boundary(self._info.namespace, _BOUNDARY._replace(x=440, width=120), "target")

    def links(self, *, compares: bool = True) -> Iterator[Part]:
        """Yield the chain between the subject and the object. If it *compares*, the role says what it lacks."""
        chain = self._chain
        is_named = chain.binding is not None and key_of(chain.binding) in self._grants
        matches = _closest_rule(chain.rules, self._info)
        matches = _without_group(matches) if self._is_plain else matches
        rows = matches if compares else _rule_rows(chain.rules)
        role = _role_place(rows)
        yield from self._boundaries(role)
        yield self._binding_box(is_named)
        yield _link("subject", 68, _BINDING.x, holds=is_named, is_reached=True)
        if chain.obj:
            yield _role_box(chain, rows, role)
        else:
            yield Wire("target", [_BINDING.right, _TARGET.left], "faint")
        # Without the boundaries of namespaces, it is the binding that stops a request for another place.
        applies = not self._is_plain or self._reaches_target(chain)
        if chain.binding:
            yield _link("role", _BINDING.right[0], role.x, holds=bool(chain.role) and applies, is_reached=is_named)
        if chain.role:
            is_covered = bool(matches) and all(match.fits for match in matches) and self._reaches_target(chain)
            yield _link("target", role.right[0], _TARGET.x, holds=is_covered, is_reached=is_named and applies)

    def others(self, chains: Sequence[_Chain], objects: Objects) -> Iterator[Part]:
        """Yield the lines for those of the *chains* that the request does not follow."""
        yield from _others([other for other in chains if other.obj is not self._chain.obj], objects, _MAX_OTHERS)

    def _binding_box(self, is_named: bool) -> Box:
        binding = self._chain.binding
        if binding is None:
            rows = [Row("gives this role" if self._chain.role else "gives a role"), Row(f"to {self._who.name}")]
            return Box("//binding", "No binding", rows=rows, state="failing", shape="missing", at=_BINDING)
        if is_named and self._is_plain:
            limit = Row(f"not {_scope(self._info.namespace)}", style="loss")
            return _scope_box(binding, [] if self._reaches_target(self._chain) else [limit])
        if is_named:
            subject = subject_of(self._grants[key_of(binding)].subject, _namespace(binding))
            rows = [Row(f"{'group' if subject.kind == GROUP else 'names'} {subject.name}")]
        else:
            subjects = self._chain.subjects
            subject = next(
                (one for one in subjects if one.name in (self._who.name, *self._check.user.groups)), subjects[0]
            )
            difference = (
                f"in {subject.namespace}, not {self._who.namespace}"
                if subject.kind == self._who.kind
                else f"as a {subject.kind}"
            )
            rows = [Row(f"names {subject.name}"), Row(difference, style="loss")]
        if not self._reaches_target(self._chain):
            rows[1:] = [Row(f"only in {_namespace(binding)}", style="loss")]
        return _binding_box(binding, rows, _BINDING)

    def _boundaries(self, role: Rect) -> Iterator[Box]:
        chain = self._chain
        namespace = _namespace(chain.obj) if chain.obj else self._info.namespace
        if namespace == self._info.namespace:
            yield _boundary(namespace, _BOUNDARY._replace(x=96, width=WIDTH - 96), "chain")
        else:
            yield _boundary(namespace, _BOUNDARY._replace(x=96, width=342), "chain")
            yield _boundary(self._info.namespace, _BOUNDARY._replace(x=450, width=WIDTH - 450), "target")
        if namespace and chain.obj and chain.role_reference[0] == "ClusterRole":
            notch = Rect(role.x - 6, _BOUNDARY.y, role.width + 12, role.y + role.height + 4 - _BOUNDARY.y)
            yield replace(_boundary("", notch, "role"), name="Shared by all namespaces", shape="notch")


def _role_place(rows: Sequence[Line]) -> Rect:
    return _ROLE.around(_MIDDLE, 30 + sum(34 if isinstance(row, Match) else 18 for row in rows) if rows else 60)


def _rule_rows(rules: Sequence[Rule]) -> list[Row]:
    """List the last rules as they are written, each with its verbs below its resources."""
    omitted = rules[:-_MAX_RULES_IN_REQUEST]
    rows = [Row(f"{pluralize(len(omitted), 'rule')}, and:")] if omitted else []
    for rule in rules[-_MAX_RULES_IN_REQUEST:]:
        verbs, _, targets = _rule_text(rule).partition(": ")
        rows += [Row(f"{targets}:"), Row(verbs)]
    return rows


def _closest_rule(rules: Sequence[Rule], info: RequestInfo) -> list[Match]:
    """Compare a request with the rule that differs from it least. A rule for the same resource is the closer one."""
    comparisons = []
    for rule in rules:
        tests = [
            ("verbs", info.verb, verb_matches(rule, info.verb)),
            ("resources", _resource(info), resource_matches(rule, info.resource, info.subresource)),
            ("apiGroups", info.group, group_matches(rule, info.group)),
        ]
        if rule.get("resourceNames"):
            tests.append(("resourceNames", info.name or "a name", name_matches(rule, info.name)))
        comparisons.append([_match(key, rule.get(key) or (), wanted, fits) for key, wanted, fits in tests])
    return min(comparisons, key=lambda own: (sum(not match.fits for match in own), not own[1].fits), default=[])


def _without_group(matches: list[Match]) -> list[Match]:
    """Leave out the API group, unless the rule names the right resource in the wrong group."""
    fits = {match.key: match.fits for match in matches}
    return [match for match in matches if match.key != "apiGroups" or (fits["resources"] and not match.fits)]


def _match(key: str, values: Sequence[str], wanted: str, fits: bool) -> Match:
    # A long list is cut off, so the value that matches comes first.
    ordered = sorted(values, key=lambda value: value != wanted)
    return Match(key, ", ".join(value or '"" (core)' for value in ordered), wanted or "core", fits)


def _link(key: str, start: float, end: float, *, holds: bool, is_reached: bool) -> Wire:
    if is_reached and not holds:
        return Wire(key, [(start, _MIDDLE), ((start + end) / 2 + 2, _MIDDLE)], "broken", "cross")
    return Wire(key, [(start, _MIDDLE), (end, _MIDDLE)], "allowed" if is_reached else "faint")


def _single_chain(chain: _Chain, *, is_plain: bool) -> Iterator[Part]:
    """Yield one user's binding and role in the places that they will have in a request."""
    namespace = _namespace(chain.obj)
    rules = [Row(_rule_text(rule), style="fixed") for rule in chain.rules]
    if len(rules) > _MAX_RULES:
        rules[_MAX_RULES - 1 :] = [Row(f"and {len(rules) - _MAX_RULES + 1} more rules")]
    role = _ROLE._replace(width=WIDTH - _ROLE.x - 8).around(_MIDDLE, 44 + 24 * max(len(rules), 1))
    for text, place in (("Who", _SUBJECT), ("Where", _BINDING), ("What is allowed", role)):
        yield Label(text, place._replace(y=4, height=LINE))
    width = WIDTH - 96 if chain.role_reference[0] == "Role" else _BINDING.width + 16
    yield _boundary(namespace, _BOUNDARY._replace(x=96, width=width), "chain")
    yield _subject_box(chain.subjects[0], _SUBJECT)
    yield Wire("subject", [(68, _MIDDLE), _BINDING.left])
    scope = _scope_box(chain.obj, [])
    yield scope if is_plain else _binding_box(chain.obj, [Row(scope.name)], _BINDING)
    yield Wire("role", [_BINDING.right, role.left], "plain" if chain.role else "faint")
    yield _role_box(chain, rules, role)


def _overview(chains: Sequence[_Chain], objects: Objects) -> Iterator[Part]:
    """Yield the latest chains, each in its namespace."""
    shown = sorted(chains[:_MAX_CHAINS], key=lambda chain: (_namespace(chain.obj), key_of(chain.obj)))
    groups = [list(group) for _, group in groupby(shown, lambda chain: _namespace(chain.obj))]
    bottom = HEIGHT - (FOLD + 4 if chains[_MAX_CHAINS:] else 0)
    height = min(100, (bottom - (FOLD + 4) * len(groups)) / len(shown))
    heights = [FOLD + height * len(group) for group in groups]
    for group, top, total in zip(groups, stacked(heights, 0, bottom, 12), heights, strict=True):
        namespace = _namespace(group[0].obj)
        holds_roles = not namespace or any(chain.role_reference[0] == "Role" for chain in group)
        yield _boundary(namespace, Rect(172, top, WIDTH - 172 if holds_roles else 152, total), namespace)
        for index, chain in enumerate(group):
            row = Rect(0, top + FOLD - 2 + index * height, WIDTH, height - 4)
            if namespace and holds_roles and chain.role_reference[0] == "ClusterRole":
                notch = Rect(330, row.y - 3, WIDTH - 330, row.height + 6)
                yield Box(f"//outside {key_of(chain.obj)}", "", shape="side notch", members=(), at=notch)
            yield from _chain_row(chain, row, objects)
    yield from _others(chains[_MAX_CHAINS:], objects, 1)


def _chain_row(chain: _Chain, row: Rect, objects: Objects) -> Iterator[Part]:
    key = key_of(chain.obj)
    middle = row.left[1]
    binding = Rect(184, 0, 128, 0).around(middle, 44)
    room = int(row.height - 4) // LINE - 1
    rules = list(map(_rule_text, chain.rules)) if len(chain.rules) <= room else [pluralize(len(chain.rules), "rule")]
    role = Rect(338, 0, 216, 0).around(middle, min(row.height, LINE * (max(len(rules), 1) + 2)))
    if chain.subjects:
        first, *others = chain.subjects
        box = _subject_box(first, row._replace(width=156))
        if others:
            box = replace(box, rows=[*box.rows[:1], Row(f"and {', '.join(other.name for other in others)}")])
        elif first.kind == SERVICE_ACCOUNT and box.key not in objects:
            box = replace(box, rows=[*box.rows[1:], Row("does not exist", style="loss")])
        yield replace(box, uid=f"subject of {key}", shape=f"small {box.shape}")
        yield Wire(f"subject of {key}", [(156, middle), binding.left])
    if chain.binding:
        yield _binding_box(chain.binding, [], binding)
        yield Wire(key, [binding.right, role.left], "plain" if chain.role else "broken")
    else:
        yield Box(f"//binding of {key}", "No binding", shape="missing", at=binding)
    yield replace(_role_box(chain, list(map(Row, rules)), role), uid=f"role of {key}")


def _others(chains: Sequence[_Chain], objects: Objects, lines: int) -> Iterator[Part]:
    """Yield one line for each chain. If there are too many, the last line stands for the rest."""
    places = [Rect(0, HEIGHT - FOLD * (lines - index) + 2, WIDTH, FOLD - 2) for index in range(lines)]
    shown = chains if len(chains) <= lines else chains[: lines - 1]
    for chain, place in zip(shown, places, strict=False):
        key = key_of(chain.obj)
        yield Box(key, _summary(chain, objects), kind="Also:", shape="folded", at=place, uid=f"line {key}")
    if rest := [_summary(chain, objects) for chain in chains[len(shown) :]]:
        yield folded(f"{len(rest)} more bindings and roles", rest, _LIST_BINDINGS, places[-1])


def _summary(chain: _Chain, objects: Objects) -> str:
    role = " ".join(chain.role_reference)
    if chain.binding is None:
        return f"{role} has no binding"
    pods = {}
    for obj in objects.values():
        if obj["kind"] == "Pod":
            pods[key_beside(obj, SERVICE_ACCOUNT, obj["spec"].get("serviceAccountName", ""))] = (
                f"Pod {label_of(obj)} → "
            )
    names = ", ".join(pods.get(_subject_key(subject), "") + subject.name for subject in chain.subjects)
    return f"{names or 'Nobody'} → {role}{'' if chain.role else ' (missing)'}, {_scope(_namespace(chain.binding))}"


def _subject_box(subject: Subject, at: Rect) -> Box:
    rows = [Row(subject.kind), *([Row(f"in {subject.namespace}")] if subject.namespace else [])]
    return Box(_subject_key(subject), subject.name, rows=rows, shape=_SHAPES[subject.kind], at=at)


def _binding_box(binding: Object, rows: Sequence[Line], at: Rect) -> Box:
    return Box(key_of(binding), label_of(binding), kind=binding["kind"], rows=rows, shape="binding", at=at)


def _scope_box(binding: Object, rows: Sequence[Line]) -> Box:
    """Return a binding that says where it applies, in place of its name."""
    scope = f"only in {_namespace(binding)}" if _namespace(binding) else "everywhere"
    return replace(_binding_box(binding, rows, _BINDING), name=scope, shape="scope")


def _role_box(chain: _Chain, rows: Sequence[Line], at: Rect) -> Box:
    kind, name = chain.role_reference
    if chain.role is None:
        rows = [Row("does not exist", style="loss")]
        return Box("//missing role", name, kind=kind, rows=rows, state="failing", shape="missing", at=at)
    return Box(key_of(chain.role), name, kind=kind, rows=rows or [Row("no rules")], shape="role", at=at)


def _boundary(namespace: str, at: Rect, key: str) -> Box:
    if namespace:
        return Box(f"//around {key}", namespace, kind="Namespace", shape="namespace", members=(), at=at)
    return Box(f"//around {key}", "Cluster-wide", shape="cluster", members=(), at=at)


def _rule_text(rule: Rule) -> str:
    targets = list(rule.get("nonResourceURLs") or ())
    for group in rule.get("apiGroups") or ():
        targets += [f"{resource}.{group}" if group else resource for resource in rule.get("resources") or ()]
    names = f" named {', '.join(rule['resourceNames'])}" if rule.get("resourceNames") else ""
    return f"{', '.join(rule['verbs'])}: {', '.join(targets)}{names}"


def _subject_key(subject: Subject) -> str:
    return f"{subject.kind}/{subject.namespace}/{subject.name}"


def _namespace(obj: Object | None) -> str:
    return obj["metadata"].get("namespace", "") if obj else ""


def _resource(info: RequestInfo) -> str:
    return f"{info.resource}/{info.subresource}".removesuffix("/")


def _scope(namespace: str) -> str:
    return f"in {namespace}" if namespace else "cluster-wide"
