"""Finds what a solution achieves, for the first goal of a draft: a request gets its page, or a Job completes."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Any, NamedTuple

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.api import Cluster
from k8scourse.authoring.intended_facts import Intent
from k8scourse.checking.effects.commands import echoed_text
from k8scourse.checking.effects.facts import Fact
from k8scourse.checking.keywords.outcome_steps import latest_run, logs_of, requests_for
from k8scourse.checking.objects import WORKLOADS, containers_of, pod_spec
from k8scourse.kube.kubelet.pod_network import reply_of
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.ingress_routing import rules_of
from k8scourse.scenario.wording.objects import title

Expectation = Mapping[str, Any]

_MIN_LETTERS = 2
_MAX_WORDS = 16
_MAX_LENGTH = 100
_MAX_LINES = 50
_SHOWN_BY_A_DRAIN = (Fact("drained"), Fact("setting", "spec.unschedulable"))
_CLAIMS = ("PersistentVolumeClaim/", "volumeClaimTemplates/")


class ProposedOutcome(NamedTuple):
    """A sentence of the first goal, and its tests. No other goal needs to state the facts in `shown`."""

    text: str
    expect: Sequence[Expectation]
    shown: Sequence[Fact] = ()


def address_of(obj: Object) -> dict[str, str]:
    """Return the keys with which an expectation names an object."""
    namespace = obj["metadata"].get("namespace", "default")
    place = {} if namespace == "default" else {"namespace": namespace}
    return {"kind": obj["kind"], "name": obj["metadata"]["name"], **place}


class OutcomeFinder:
    """Tries tests on the cluster that a solution has left, and keeps the strictest ones that it passes.

    Args:
        after: That cluster.
        holds: Returns whether an expectation is met there, both at once and much later.
        own_text: The start and the solution. Only output that occurs in them is the author's choice.
    """

    def __init__(self, after: Cluster, holds: Callable[[Expectation], bool], own_text: str) -> None:
        self._after = after
        self._holds = holds
        self._own_text = own_text

    def outcomes(self, intent: Intent, *, has_service: bool) -> Iterator[ProposedOutcome]:
        """Yield what one object achieves. *has_service* means that a request through a Service shows its page."""
        obj = intent.obj
        address = address_of(obj)
        bound = {"field": {**address, "path": "status.phase", "equals": "Bound"}}
        states = {
            "PersistentVolumeClaim": ("is bound to a volume", bound),
            "PersistentVolume": ("is bound to a claim", bound),
            "HorizontalPodAutoscaler": ("gets its metrics", {"condition": {**address, "type": "ScalingActive"}}),
            "ScaledObject": ("can read its triggers", {"condition": {**address, "type": "Ready"}}),
            "Node": ("is drained", {"effects": {**address, "has": {"drained": True}}}),
        }
        if obj["kind"] in (*WORKLOADS, "Pod", "Job", "CronJob"):
            yield from self._workload(intent, has_service)
        elif obj["kind"] == "Service":
            yield from self._service(intent)
        elif obj["kind"] == "Ingress":
            yield from self._ingress(intent)
        elif (state := states.get(obj["kind"])) and self._holds(state[1]):
            yield ProposedOutcome(f"The {title(address)} {state[0]}.", [state[1]], _SHOWN_BY_A_DRAIN)

    def _workload(self, intent: Intent, has_service: bool) -> Iterator[ProposedOutcome]:
        obj = intent.obj
        argument: dict[str, Any] = address_of(obj)
        name = title(argument)
        if obj["kind"] == "Pod" and get_path(obj, "status.phase") == "Succeeded":
            argument["completes"] = True
        if not self._holds({"works": argument}):
            if self._holds({"works": (argument := {**address_of(obj), "only_starts": True})}):
                yield ProposedOutcome(f"The {name} starts its program.", [{"works": argument}])
            return
        ends = obj["kind"] in ("Job", "CronJob") or "completes" in argument
        subject = f"A run of the {name}" if obj["kind"] == "CronJob" else f"The {name}"
        clauses = ["completes" if ends else "is ready" if obj["kind"] == "Pod" else "has all its Pods ready"]
        shown: list[Fact] = []
        for clause, options, facts in self._further_tests(intent, ends):
            if options.keys().isdisjoint(argument) and self._holds({"works": argument | options}):
                argument |= options
                clauses.append(clause)
                shown += facts
        expect = [{"works": argument}]
        if intent.all_facts.get(schedule := Fact("enabled", "schedule")):
            expect.append({"effects": {**address_of(obj), "has": {"enabled": {"schedule": True}}}})
            clauses[-1] += ". It is not suspended"
            shown.append(schedule)
        yield ProposedOutcome(f"{subject} {enumeration(clauses)}.", expect, shown)
        if not ends and not has_service:
            yield from self._own_port(intent)

    def _further_tests(self, intent: Intent, ends: bool) -> Iterator[tuple[str, dict[str, Any], list[Fact]]]:
        """Yield a clause, options of `works`, and the facts that they show."""
        obj = intent.obj
        if any(one.get("command") or one.get("args") for one in all_containers({"spec": pod_spec(obj)})):
            for text, options in self._texts(logs_of(*latest_run(self._after, obj))):
                clause = f"prints `{text}`" if options else f"prints a line with `{text}`"
                yield clause, {"prints": text, **options}, echoing_commands(intent, text) if options else []
        if ends:
            return
        sources = [value for fact, value in intent.all_facts.items() if fact.aspect == "variable_source"]
        if any(fact.aspect == "variable" for fact in intent.facts) and any(
            not one.startswith("Pod") for one in sources
        ):
            yield "runs with the current values of its environment variables", {"restarted": True}, []
        for fact, value in intent.facts.items():
            if fact.aspect == "volume" and str(value).startswith(_CLAIMS):
                clause = f"keeps the files in `{fact.name}` when a Pod is replaced"
                yield clause, {"keeps": fact.name}, [fact._replace(aspect="writable")]

    def _own_port(self, intent: Intent) -> Iterator[ProposedOutcome]:
        """Yield a request to a server that has no Service."""
        obj = intent.obj
        target = _target(obj, [f"{obj['kind']}/{obj['metadata']['name']}"])
        ports = [port for container in containers_of(obj) for port in self._after.view.servers.ports(container) or ()]
        for port in sorted(ports)[:1]:
            argument = self._response({"url": f"http://POD:{port}", **target})
            if argument and "status" in argument:
                yield ProposedOutcome(f"A request to its port {port} {_result(argument)}.", [{"responds": argument}])
            elif self._holds(expectation := {"responds": {"url": f"tcp://POD:{port}", **target}}):
                yield ProposedOutcome(f"It accepts connections on port {port}.", [expectation])

    def _service(self, intent: Intent) -> Iterator[ProposedOutcome]:
        obj = intent.obj
        address = address_of(obj)
        workloads = intent.all_facts.get(Fact("backends"), [])
        host = ".".join([address["name"], *([address["namespace"]] if "namespace" in address else [])])
        is_headless = intent.all_facts.get(Fact("enabled", "cluster_ip")) is False
        selection = {"effects": {**address, "has": {"backends": workloads}}}
        # A NetworkPolicy may keep the test's client away from a Service that works.
        is_unreachable = is_headless or bool(
            self._after.list("networkpolicies", namespace=obj["metadata"]["namespace"])
        )
        for port in obj["spec"].get("ports", ()) if workloads and not is_headless else ():
            schemes = ("http", "tcp") if port["protocol"] == "TCP" else (port["protocol"].lower(),)
            urls = (f"{scheme}://{host}:{port['port']}" for scheme in schemes)
            if argument := next(
                filter(None, (self._response({"url": url, **_target(obj, workloads)}) for url in urls)), None
            ):
                shown = [Fact("backends")]
                if self._has_one_port(argument):
                    shown.append(Fact("port", f"{port['port']}/{port['protocol']}"))
                text = f"A request to the {title(address)} on port {port['port']} reaches {_titles(workloads)}"
                text += f", and {_result(argument)}." if "status" in argument else "."
                yield ProposedOutcome(text, [{"responds": argument}, selection], shown)
                is_unreachable = False
        if workloads and is_unreachable:
            yield ProposedOutcome(
                f"The {title(address)} finds the Pods of {_titles(workloads)}.", [selection], [Fact("backends")]
            )

    def _has_one_port(self, argument: Expectation) -> bool:
        """Return whether a response proves that a Service has the right target port."""
        servers = self._after.view.servers
        pod = next(trace.server[0] for trace in requests_for(self._after, argument) if trace.server)
        ports = [servers.ports(container) for container in containers_of(pod)]
        return None not in ports and sum(len(numbers or ()) for numbers in ports) == 1

    def _ingress(self, intent: Intent) -> Iterator[ProposedOutcome]:
        obj = intent.obj
        routes = {fact.name: value for fact, value in intent.all_facts.items() if fact.aspect == "route"}
        address = get_path(obj, "status.loadBalancer.ingress[0].ip")
        requests = []
        sentences = []
        for rule in rules_of(obj):
            if re.search(r"[*(\[$]", rule.host + rule.path):
                return  # A pattern is no URL.
            url = f"{'https' if obj['spec'].get('tls') else 'http'}://{rule.host or address}{rule.path or '/'}"
            workloads = intent.backends_of(rule.backend.service) if rule.backend else []
            if not workloads or not (
                argument := self._response({"url": url, "external": True, **_target(obj, workloads)})
            ):
                return
            requests.append({"responds": argument})
            result = f", and {_result(argument)}" if "page" in argument else ""
            sentences.append(f"A request for `{url if rule.host else rule.path}` reaches {_titles(workloads)}{result}.")
        shown = [Fact("setting", "class")]
        if requests and all(name.endswith(" (Prefix)") for name in routes):
            requests.append({"effects": {**address_of(obj), "has": {"route": routes}, "no_other": ["route"]}})
            services = enumeration([f"`{service}`" for service in dict.fromkeys(routes.values())])
            sentences.append(
                f"The {title(address_of(obj))} also sends deeper paths to {services}, and has no other route."
            )
            shown += [Fact("route", name) for name in routes]
        if requests:
            yield ProposedOutcome(" ".join(sentences), requests, shown)

    def _response(self, argument: dict[str, Any]) -> dict[str, Any] | None:
        """Return the strictest argument of `responds` that holds, or None."""
        if not self._holds({"responds": argument}):
            return None
        if not self._holds({"responds": (successful := {**argument, "status": 200})}):
            return argument
        trace = requests_for(self._after, argument)[0]
        container = trace.server[1] if trace.server else {}
        mounts = [one for one in container.get("volumeMounts", ()) if not one["name"].startswith("kube-api-access")]
        has_own_page = mounts or container.keys() & {"command", "args", "lifecycle", "env", "envFrom"}
        pages = [reply_of(trace, self._after.view.servers).page] if has_own_page else []
        options = [{**successful, "page": text, **exact} for text, exact in self._texts(pages)]
        if mounts and re.search("nginx|httpd", container["image"]):
            options.append({**successful, "own_page": True})
        return next((option for option in options if self._holds({"responds": option})), successful)

    def _texts(self, outputs: Iterable[str]) -> Iterator[tuple[str, dict[str, bool]]]:
        """Yield the longest texts that the author has put into some outputs, with the option for a whole output."""
        texts = {}
        for output in outputs:
            for line in output.splitlines()[:_MAX_LINES]:
                words = line.split()[:_MAX_WORDS]
                for start, end in combinations(range(len(words) + 1), 2):
                    text = " ".join(words[start:end])
                    is_telling = sum(map(str.isalpha, text)) >= _MIN_LETTERS and (
                        text == line.strip() or end - start > 1
                    )
                    if is_telling and text in self._own_text and "`" not in text and len(text) <= _MAX_LENGTH:
                        texts[text] = text == output.strip()
        for text in sorted(texts, key=len, reverse=True)[:2]:
            if texts[text]:
                yield text, {"exactly": True}
            yield text, {}


def echoing_commands(intent: Intent, text: str) -> list[Fact]:
    """Return the commands that do nothing but put out a text. Any other way to do so is as good."""
    commands = {fact: value for fact, value in intent.facts.items() if fact.aspect == "command" and value}
    return [fact for fact, line in commands.items() if echoed_text(line) == text]


def _target(obj: Object, workloads: Sequence[str]) -> dict[str, Any]:
    place = {key: value for key, value in address_of(obj).items() if key == "namespace"}
    return {"workloads": list(workloads), **place}


def _titles(workloads: Sequence[str]) -> str:
    return enumeration([f"the {workload.replace('/', ' `')}`" for workload in workloads])


def _result(argument: Expectation) -> str:
    if "page" not in argument:
        return "gets another page than the server's welcome page" if argument.get("own_page") else "gets a page"
    return (
        f"gets the page `{argument['page']}`" if argument.get("exactly") else f"gets a page with `{argument['page']}`"
    )
