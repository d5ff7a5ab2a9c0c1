"""An exam on an instructor's own application: healthy manifests, their requirements, and faults written as data.

See docs/private-exams.md for the format. The settings that this module gets have the files' content in them: `objects`
at the top and in each goal, and each goal's generated `faults` after its own.
"""

import json
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import combinations
from pathlib import Path
from typing import Any

from k8scourse.kube.machinery.fieldpath import FieldPathError, remove_path, set_path
from k8scourse.kube.machinery.fieldpath import Path as FieldPath
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml_writer import dump_yaml
from k8scourse.scenario.diagnostics import Violation, suggest
from k8scourse.tasks.exams.differences import describe_faults, restored
from k8scourse.tasks.exams.model import NO_FAULT, Exam, Fault
from k8scourse.tasks.exams.requirements import guards, readiness
from k8scourse.tasks.exams.stated_values import offset_rule, offset_variable, stated_variables, wrong_values
from k8scourse.tasks.policy import EXAM
from k8scourse.tasks.restrictions import RULE_NAMES
from k8scourse.tasks.variants import Variant, referenced_variables, substitute_variables

Data = Mapping[str, Any]

FAULTS_FILE = "faults.yaml"

_INSTRUCTIONS = (
    "A goal can have several faults, and a setting that causes no error can still contradict the requirement. Correct "
    "the faults themselves, and keep everything else: do not remove a probe, a limit or a policy, and do not grant "
    "more than the goal needs. Each fault that you repair earns points. For all points of a goal, its requirement must "
    "be met and its Pods must be ready. You can work on the goals in any order."
)
_OUTAGE = "the outage"
_ACCESS_KINDS = ("RoleBinding", "NetworkPolicy")


class PrivateExam(Exam):
    """An exam in which nothing but the simulator comes from this package."""

    @property
    def settings(self) -> Data:
        """The content of the exam's files."""
        return self.raw["topics"]

    def faults(self, variant: Variant) -> list[Fault]:
        faults: list[Fault] = []
        for name, goal in self._goals(variant).items():
            fault = _chosen_fault(name, goal, variant) or {"id": NO_FAULT}
            misconfigured = self._misconfigured_goal(name, variant)["objects"]
            replaced = [
                dump_yaml(obj).rstrip()
                for obj in goal["objects"]
                if obj not in misconfigured or (object_name(obj) == fault.get("object") and "fix" not in fault)
            ]
            script = [fault["fix"].strip()] if "fix" in fault else []
            script += ["kubectl replace --force -f - <<'EOF'", "\n---\n".join(replaced), "EOF"] if replaced else []
            singles = self.single_faults(name, variant).values()
            cause = describe_faults(goal["objects"], self._broken_objects(name, variant), singles)
            faults.append(Fault(name, fault["id"], cause, "\n".join(script)))
        return faults

    @property
    def fault_names(self) -> list[str]:
        names = []
        for goal in self.raw["goals"]:
            names += [f"{self.id}/{goal['id']}/{one}" for one in self.raw["variables"][fault_variable(goal["id"])]]
        return names

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        template = {key: value for key, value in self.raw.items() if key not in ("variables", "topics")}
        raw = substitute_variables(template, variant.values)
        given = list(raw["given"])
        guarded = []
        for written in raw["goals"]:
            name = written["id"]
            given += self._broken_objects(name, variant)
            guarded.append({**written, **self._test(name, variant), "repairs": self._repairs(name, variant)})
        # A field that a fault adds must not stand out by being the last one.
        given = json.loads(json.dumps(given, sort_keys=True))
        test_pods = [_address(obj) for obj in raw["given"] if obj["kind"] == "Pod"]
        return {**raw, "given": given, "goals": guarded, "test_pods": test_pods}

    def healthy_objects(self, variant: Variant) -> list[Object]:
        """Return the objects of all goals, without any fault."""
        objects = [obj for goal in self.settings["goals"].values() for obj in goal["objects"]]
        return substitute_variables(objects, variant.values)

    def variables_of(self, name: str) -> list[str]:
        """Return the variables that the objects and the faults of a goal use."""
        used = referenced_variables(self.settings["goals"][name])
        return [variable for variable in self.settings.get("variables", {}) if variable in used]

    def with_outage(self, name: str, variant: Variant, objects: Sequence[Object]) -> list[Object]:
        """Return the *objects* of a goal with the learner's fault, and without their wrong stated values."""
        fault = _chosen_fault(name, self.settings["goals"][name], variant)
        return list(_with_fault(objects, substitute_variables(fault, variant.values)))

    def with_other_values(self, name: str, variant: Variant) -> Iterator[list[Object]]:
        """Yield the objects of a goal with each value that contradicts its requirement."""
        goal = self.settings["goals"][name]
        for variable in goal["stated"]:
            for value in self.settings["variables"][variable]:
                if value != variant.values[variable]:
                    yield substitute_variables(goal["objects"], {**variant.values, variable: value})

    def _test(self, name: str, variant: Variant) -> dict[str, Any]:
        """Return the `do` and `expect` of a goal, with the expectations that every goal gets."""
        goals = self._goals(variant)
        goal = goals.pop(name)
        expect = [*goal.get("expect", ()), *readiness(goal["objects"])]
        if self.settings.get("has_guards", True):
            shared = substitute_variables(self.raw["given"], variant.values)
            others = [obj for other in goals.values() for obj in other["objects"]]
            expect += guards(goal, _chosen_fault(name, goal, variant), shared, others)
        return {"do": goal.get("do", []), "expect": expect}

    def _repairs(self, name: str, variant: Variant) -> list[Data]:
        """Return the tests that show single faults of a goal to be repaired, or none if it has only one fault."""
        singles = self.single_faults(name, variant)
        if len(singles) < 2:
            return []
        goal = self._goals(variant)[name]
        numbers = {key: str(number) for number, key in enumerate(singles, 1)}
        repairs: list[Data] = []
        for key, objects in singles.items():
            if len(objects) == len(goal["objects"]):  # An object that exists again may still not work.
                repairs.append({"faults": [numbers[key]], "expect": restored(goal["objects"], objects)})
        # Any other repair counts if the application then works, with the values that the learner has overlooked.
        values = self._wrong_values(name, variant)
        wrong = [key for key in singles if key != _OUTAGE]
        for count in range(1, len(wrong) + 1):
            for overlooked in combinations(wrong, count):
                kept = replace(variant, values={**variant.values, **{key: values[key] for key in overlooked}})
                repaired = [number for key, number in numbers.items() if key not in overlooked]
                repairs.append({"faults": repaired, **self._test(name, kept)})
        return repairs

    def single_faults(self, name: str, variant: Variant) -> dict[str, list[Object]]:
        """Return a goal's objects with one fault at a time: the outage, and each variable with a wrong value."""
        template = self.settings["goals"][name]
        goal = substitute_variables(template, variant.values)
        singles = {_OUTAGE: list(_with_fault(goal["objects"], _chosen_fault(name, goal, variant)))}
        values = self._wrong_values(name, variant)
        for key in goal["stated"]:
            singles[key] = substitute_variables(template["objects"], {**variant.values, key: values[key]})
        return {key: objects for key, objects in singles.items() if objects != goal["objects"]}

    def _broken_objects(self, name: str, variant: Variant) -> list[Object]:
        misconfigured = self._misconfigured_goal(name, variant)
        return list(_with_fault(misconfigured["objects"], _chosen_fault(name, misconfigured, variant)))

    def _goals(self, variant: Variant) -> dict[str, Data]:
        return substitute_variables(self.settings["goals"], variant.values)

    def _misconfigured_goal(self, name: str, variant: Variant) -> Data:
        return substitute_variables(self.settings["goals"][name], self._wrong_values(name, variant))

    def _wrong_values(self, name: str, variant: Variant) -> Data:
        return wrong_values(self.settings.get("variables", {}), self.settings["goals"][name]["stated"], name, variant)


def create_private_exam(name: str, settings: Data, folder: Path = Path()) -> PrivateExam:
    """Create an exam from an instructor's application.

    Args:
        name: The exercise ID, as folder/slug.
        settings: The content of the exam's files. With `has_guards: false`, only the stated requirements are checked.
        folder: The folder of the files.

    Returns:
        The exam.
    """
    goals = {slug: {"stated": stated_variables(settings, slug), **goal} for slug, goal in settings["goals"].items()}
    rules = settings.get("variables", {})
    offsets = {
        offset_variable(slug): offset_rule(rules, goal["stated"]) for slug, goal in goals.items() if goal["stated"]
    }
    objects = [obj for goal in goals.values() for obj in goal["objects"]]
    choices = {
        fault_variable(slug): [fault["id"] for fault in goal["faults"]] or [NO_FAULT] for slug, goal in goals.items()
    }
    guarded = dict.fromkeys(obj["metadata"]["name"] for obj in objects if "spec" in obj)
    # The rules are the same for every fault, because a handout has them. Each goal guards its own objects.
    allow = [{"kind": obj["kind"], **_address(obj)} for obj in objects]
    for guarded_name in guarded:
        allow += [{"rule": rule, "name": guarded_name} for rule in RULE_NAMES if rule != "data"]
    kinds = {obj["kind"] for obj in objects}
    content = {
        "title": settings["title"],
        "minutes": settings["minutes"],
        "task": f"{settings['task'].strip()}\n\n{_INSTRUCTIONS}",
        "variables": {**rules, **choices, **offsets},
        "topics": {**settings, "goals": goals},
        "cluster": settings.get("cluster", {}),
        "addons": settings.get("addons", []),
        "given": settings["objects"],
        "parts": [{"type": "shell", "kinds": [kind for kind in _ACCESS_KINDS if kind in kinds]}],
        "rules": {"allow": allow},
        "goals": list(goals.values()),
    }
    return PrivateExam(name, folder, _with_exam_settings(content))


def _with_exam_settings(content: Data) -> dict[str, Any]:
    # Deleting a Pod or a ReplicaSet is a usual way to restart a workload.
    allow = [{"kind": "Pod"}, {"kind": "ReplicaSet"}, *content["rules"]["allow"]]
    return {
        **content,
        "type": EXAM,
        "objectives": ["Diagnose and fix faults in a running application."],
        "max_steps_factor": 5,
        "cluster": {"start_delays": False, **content["cluster"]},
        "rules": {**content["rules"], "allow": allow},
        "setup": [{"run": "10m"}],  # This lets the symptoms appear.
        "wait": "6m",  # This outlasts the kubelet's longest back-off.
        "goals": [_hidden_goal(goal) for goal in content["goals"]],
    }


def _hidden_goal(goal: Data) -> dict[str, Any]:
    return {
        **{key: goal[key] for key in ("id", "title", "points", "goal", "do", "expect") if key in goal},
        "hidden": True,
        "explanation": f"{goal['title']}: all requirements are met.",
        "feedback": f"{goal['title']}: a requirement is not met.",
    }


def fault_variable(goal: str) -> str:
    """Return the name of the variable that selects the fault of a goal."""
    return f"fault_{goal.replace('-', '_')}"


def broken_object(obj: Any, edits: Data) -> Any:
    """Return an object with the `unset` and `set` of a fault. Raises FieldPathError."""
    for path in edits.get("unset", ()):
        obj = remove_path(obj, path)
    for path, value in edits.get("set", {}).items():
        obj = set_path(obj, path, value)
    return obj


def with_faults(
    exam: PrivateExam, faults: Mapping[str, Sequence[Data]], *, stated: Container[str] = (), has_guards: bool = True
) -> PrivateExam:
    """Return an exam on the same application that has only *faults*, by goal, and wrong values only for *stated*."""
    goals = {
        name: {**goal, "faults": faults.get(name, []), "stated": [one for one in goal["stated"] if one in stated]}
        for name, goal in exam.settings["goals"].items()
    }
    return create_private_exam(exam.id, {**exam.settings, "goals": goals, "has_guards": has_guards}, exam.folder)


def object_name(obj: Object) -> str:
    """Return how a fault names an object: Kind/name, or Kind/namespace/name if its manifest has a namespace."""
    return "/".join(filter(None, (obj["kind"], obj["metadata"].get("namespace"), obj["metadata"]["name"])))


def find_object(objects: Sequence[Object], name: str) -> Object | None:
    """Return the object that a fault names, or None."""
    return next((obj for obj in objects if object_name(obj) == name), None)


def fault_violations(
    faults: Sequence[Data], objects: Sequence[Object], path: FieldPath, others: Sequence[Data] = ()
) -> Iterator[Violation]:
    """Yield the *faults* at *path* that do not fit a goal's *objects*, or whose ID is taken, also by *others*."""
    taken = {fault["id"] for fault in others}
    for index, fault in enumerate(faults):
        if fault["id"] in taken:
            yield Violation((*path, index, "id"), False, "is the id of another fault; expected a unique id")
        taken.add(fault["id"])
        if (obj := find_object(objects, fault["object"])) is None:
            hint = suggest(fault["object"], [object_name(one) for one in objects])
            yield Violation((*path, index, "object"), False, f"is not in the goal's manifest; {hint}")
            continue
        try:
            if broken_object(obj, fault) == obj and not fault.get("delete"):
                yield Violation((*path, index), False, "changes nothing; expected `set`, `unset` or `delete`")
        except FieldPathError as error:
            yield Violation((*path, index), False, f"cannot be applied: {error}; expected a path in the object")


def _address(obj: Object) -> dict[str, str]:
    return {key: obj["metadata"][key] for key in ("name", "namespace") if key in obj["metadata"]}


def _chosen_fault(name: str, goal: Data, variant: Variant) -> Data | None:
    return next((fault for fault in goal["faults"] if fault["id"] == variant.values[fault_variable(name)]), None)


def _with_fault(objects: Sequence[Object], fault: Data | None) -> Iterator[Object]:
    for obj in objects:
        if fault is None or object_name(obj) != fault["object"]:
            yield obj
        elif not fault.get("delete"):
            yield broken_object(obj, fault)
