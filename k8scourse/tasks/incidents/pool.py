"""The pool of faults, with the symptoms that they cause.

`faults/` has one file for each topic. `incident.yaml` has what all incidents share: the symptoms with their reports and
tests, and the goal that refuses a workaround. A fault has these keys:

- `symptom`: A symptom of `incident.yaml`. Its reports are shared, so they cannot give the fault away.
- `lesson`, `needs`: The core lesson that explains it, and other chapters that the learner must have finished.
- `story`, `inject`: What somebody did, and the script that does it. Prefer what `kubectl diff` does not show.
- `evidence`: The quickest commands: each has `run`, the text that it `shows` or `lacks`, and what that `means`.
- `repair`, `alternatives`: The script that removes the fault, which the debrief shows, and other repairs that must
  pass. List `kubectl apply -f shop/` if it is one: such a fault is drawn less often.
- `place`, `why`: The object, and what was wrong with it, for the last hint and the debrief.
- `question`, `answer`, `wrong`: What the learner is asked after the repair, the right option, and two wrong ones. Ask
  how the fault works, or what a similar one would do: the learner has just typed where it was.
- `reason`: The code that a component must record for it, from which the debrief starts. Optional.
- `masks`: Tempting workarounds, which must be refused.
- `gone`, `refusal`: Expectations for a workaround that the shared goal misses, and the words for their failure.
  `succeeds: SCRIPT` runs commands on a fork. Optional.
- `is_retired`: True if it is no longer drawn. Never delete a fault, because learners may still have it. Optional.
- `is_alone`: True if its repair would also undo a second fault. Optional.

A name that no milestone prescribes is a variable, such as `$(staff_ingress)`; see `Shop.names`. Before a learner gets a
fault, `checking/fault_verifier.py` runs it on their design: the report must be true, the evidence must show, and the
repair must pass. Otherwise they get another. Test a new fault with `pytest -m "" tests/tasks/incidents -k ID`, which
also tries five other designs.

An option is named after its text, and a learner keeps the options that they were first given. So adding a fault, or
editing `answer` or `wrong`, changes the meaning of no saved choice. To ask something else, retire the fault and add a
new one.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from importlib import resources
from typing import Any

from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.tasks.variants import referenced_variables, substitute_variables

Data = Mapping[str, Any]

APPLY = "kubectl apply -f shop/"


@dataclass(frozen=True, slots=True)
class Topic:
    """A chapter of the core path, with the milestone that ends it."""

    chapter: int
    name: str
    milestone: str


@dataclass(frozen=True, slots=True)
class ShopFault:
    """One way to break the shop. Its texts may refer to `Shop.names`, and it applies to a design that has them all.

    Attributes:
        chapters: The chapters that a learner needs for it. The first is its topic.
        symptom: The name of one of the symptoms in incident.yaml.
        lesson: The lesson that explains it.
        story: What happened, for the debrief.
        inject: The script that causes it.
        place: The object that is at fault.
        why: What was wrong with it, and how that leads to the symptom.
        question: What the learner is asked after the repair. It is about how the fault works, which no repair tells.
        answer: The right option.
        wrong: The other options.
        evidence: The quickest way to find it, as in `Fault.evidence`.
        repair: The script that removes it.
        alternatives: Other repairs, which must be accepted.
        reason: The code of a reason that it must produce, unless no component notices it.
        gone: Expectations that fail if only the symptom is gone.
        refusal: What the learner is told then, as a clause. It should not give the fault away.
        masks: Scripts that hide the symptom, and must be refused.
        is_alone: Whether its repair would also undo another fault, so that it never comes with one.
        is_retired: Whether it is no longer drawn. It stays for those who already have it.
    """

    id: str
    chapters: Sequence[int]
    symptom: str
    lesson: str
    story: str
    inject: str
    place: str
    why: str
    question: str
    answer: str
    wrong: Sequence[str]
    evidence: Sequence[Mapping[str, str]]
    repair: str
    alternatives: Sequence[str] = field(default=(), repr=False)
    reason: str = ""
    gone: Sequence[Data] = ()
    refusal: str = "the cause of the problem is still in the cluster, although its symptom is hidden"
    masks: Sequence[str] = field(default=(), repr=False)
    is_alone: bool = False
    is_retired: bool = False

    @property
    def yields_to_apply(self) -> bool:
        """Whether applying the shop's files repairs it, which needs no diagnosis."""
        return APPLY in (self.repair, *self.alternatives)

    @property
    def promises(self) -> list[Data]:
        """The expectations `gone`, with the words for their failure."""
        return [{"promise": {"that": list(self.gone), "otherwise": self.refusal}}] if self.gone else []

    @property
    def topic(self) -> Topic:
        """The chapter that explains it."""
        return topics()[self.chapters[0]]


@cache
def read_data(path: str) -> Data:
    """Return the content of a YAML file of this package. It is shared, so do not change it."""
    text = resources.files("k8scourse.tasks.incidents").joinpath(path).read_text("utf-8")
    return read_documents(text, path)[0].value


def shared(key: str) -> Data:
    """Return a section of incident.yaml, which has what all incidents share."""
    return read_data("incident.yaml")[key]


@cache
def topics() -> Mapping[int, Topic]:
    """Return the topics by the numbers of their chapters."""
    milestones = enumerate(shared("milestones").items(), 1)
    return {number: Topic(number, name, milestone) for number, (name, milestone) in milestones}


@cache
def _entries() -> Mapping[str, Data]:
    numbers = {topic.name: number for number, topic in topics().items()}
    entries = {}
    for topic in topics().values():
        for name, entry in read_data(f"faults/{topic.chapter:02}-{topic.name}.yaml").items():
            chapters = [topic.chapter, *(numbers[needed] for needed in entry.get("needs", ()))]
            entries[name] = {key: value for key, value in entry.items() if key != "needs"} | {"chapters": chapters}
    return entries


def all_faults() -> list[ShopFault]:
    """Return the pool in the order of the chapters, with the names of a design left open."""
    return [ShopFault(name, **entry) for name, entry in _entries().items()]


def faults_for(names: Data, chapters: Collection[int]) -> dict[str, ShopFault]:
    """Return the faults, by ID, that need only the given *chapters* and apply to a design with these *names*."""
    faults = {}
    for name, entry in _entries().items():
        if set(entry["chapters"]).issubset(chapters) and referenced_variables(entry).issubset(names):
            faults[name] = ShopFault(name, **substitute_variables(entry, names))
    return faults
