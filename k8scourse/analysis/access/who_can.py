"""Finds the subjects that may perform an action and the bindings that allow it."""

from dataclasses import dataclass
from typing import Any

from k8scourse.analysis.access.matches import MatchingRule, RuleFinder, abbreviate_list
from k8scourse.analysis.access.request_attributes import describe_request
from k8scourse.analysis.access.subjects import GROUP, Subject, is_default, subject_of
from k8scourse.analysis.display import Displayable
from k8scourse.cluster.origins import Origins
from k8scourse.host.characters import escape_controls
from k8scourse.kube.apiserver.authorization.authorizer import MASTERS
from k8scourse.kube.apiserver.authorization.node import NODE_RULES, NODES_GROUP
from k8scourse.kube.apiserver.authorization.policy import Grant, Policy
from k8scourse.kube.apiserver.authorization.rules import rule_allows
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.unknown import Unknown, require_known

_KUBELETS = "each kubelet, limited to what its own node needs"


@dataclass(frozen=True, slots=True)
class AuthorizedSubject:
    """A subject that may perform the action."""

    subject: Subject
    matches: tuple[MatchingRule, ...] = ()
    """The grants that allow the action. Empty if the subject is authorized outside RBAC."""
    description: str = ""
    """A description of the members, for built-in groups."""
    built_in: bool = False
    """Whether the access comes only from the cluster's default policy."""

    @property
    def resource_names(self) -> tuple[str, ...]:
        """The resource names that access is restricted to. Empty if unrestricted."""
        if not all(one.only for one in self.matches):
            return ()
        return tuple(dict.fromkeys(name for one in self.matches for name in one.only))

    def __str__(self) -> str:
        who = f" ({self.description})" if self.description else ""
        only = f", only {', '.join(self.resource_names)}" if self.resource_names else ""
        return f"{self.subject}{who}{only}"


@dataclass(frozen=True, slots=True, repr=False)
class AuthorizedSubjects(Displayable):
    """The subjects that may perform an action. Notebooks display it as a table.

    If there may be `unknown` others, using it as a truth value raises UnknownResultError.
    """

    question: str
    """The action, such as ``delete pods in namespace prod``."""
    holders: tuple[AuthorizedSubject, ...]
    unknown: Unknown | None = None
    """On the copy of a real cluster, why the real one may have further such subjects. Otherwise None."""

    def __bool__(self) -> bool:
        require_known(self.unknown)
        return bool(self.holders)

    @property
    def subjects(self) -> tuple[str, ...]:
        """The formatted subjects, such as ``user ann``, ``group devs``, or ``service account prod/ci``."""
        return tuple(str(holder.subject) for holder in self._visible_subjects)

    def summary(self) -> str:
        """Return a one-line summary."""
        if self.unknown:
            known = abbreviate_list(self.non_default_subjects)
            return f"{known} can {self.question}. Who else can is unknown." if known else f"{self.title}."
        return (
            f"{abbreviate_list(self.non_default_subjects) or 'Only administrators and system components'} can "
            f"{self.question}."
        )

    @property
    def title(self) -> str:
        """A title that names the action."""
        return f"Who can {self.question} is unknown" if self.unknown else f"Who can {self.question}"

    @property
    def non_default_subjects(self) -> tuple[str, ...]:
        """Like `subjects`, excluding those that have access by default."""
        return tuple(str(one.subject) for one in self.holders if not one.built_in)

    def to_dict(self) -> dict[str, Any]:
        """Return the result as a JSON-serializable dict."""
        holders = [
            {
                "subject": str(one.subject),
                "who": one.description,
                "only": list(one.resource_names),
                "built_in": one.built_in,
                "matches": [each.to_dict() for each in one.matches],
            }
            for one in self.holders
        ]
        return {"question": self.question, "holders": holders, "unknown": self.unknown and self.unknown.to_dict()}

    def __str__(self) -> str:
        lines = [f"{self.title}. {self.unknown}", "At least these can:"] if self.unknown else [f"{self.title}:"]
        for holder in self._visible_subjects:
            lines.append(f"  {holder}")
            lines += [f"    {one}" for one in holder.matches]
        return escape_controls("\n".join([*lines, *self.omitted_lines()]))

    __repr__ = __str__

    @property
    def _visible_subjects(self) -> list[AuthorizedSubject]:
        return [one for one in self.holders if not _is_component(one)]

    def omitted_lines(self) -> list[str]:
        number = len(self.holders) - len(self._visible_subjects)
        return [f"  and {pluralize(number, 'system component')}, such as controllers"] if number else []

    def to_table(self) -> list[list[str]]:
        """Return a header and one row per grant, omitting system components."""
        rows = [["WHO", "BINDING", "ROLE", "RULE", "DEFINED IN"]]
        for holder in self._visible_subjects:
            rows += [[str(holder), *_cells(one)] for one in holder.matches] or [[str(holder), "", "", "", ""]]
        return rows


def _is_component(holder: AuthorizedSubject) -> bool:
    """Return whether the subject is a built-in user or service account, such as a controller."""
    return holder.built_in and holder.subject.kind != GROUP


def _cells(one: MatchingRule) -> list[str]:
    data = one.to_dict()
    return [data["binding"], data["role"], f"{data['rule']}: {data['rule_text']}", str(one.place or "")]


def find_authorized_subjects(policy: Policy, info: RequestInfo, origins: Origins | None = None) -> AuthorizedSubjects:
    """Return the subjects that may make the request, with their bindings. Built-in subjects come last.

    If the request has no name, subjects that are restricted to specific resource names are included with those names.
    """
    finder = RuleFinder(policy, info, origins, any_name=True)
    matches: dict[Subject, list[MatchingRule]] = {}
    own: dict[Subject, None] = {}
    for binding in policy.bindings:
        role = policy.role_of(binding)
        for entry in binding.get("subjects") or ():
            found = finder.find(Grant(binding, entry, role))
            if found is None:
                break
            subject = subject_of(entry, binding["metadata"].get("namespace", ""))
            matches.setdefault(subject, []).append(found)
            if not is_default(binding):
                own[subject] = None
    kubelets = Subject(GROUP, NODES_GROUP)
    matches.setdefault(Subject(GROUP, MASTERS), [])
    if any(rule_allows(rule, info) for rule in NODE_RULES):
        matches.setdefault(kubelets, [])
    people = [
        AuthorizedSubject(
            subject, tuple(found), _KUBELETS if subject == kubelets else subject.description, subject not in own
        )
        for subject, found in matches.items()
    ]
    return AuthorizedSubjects(
        describe_request(info), tuple(sorted(people, key=lambda one: (one.built_in, one.subject.name != MASTERS)))
    )
