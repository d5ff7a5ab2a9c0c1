"""The options of the question that follows the repair of a fault.

An option is named after its text, so a saved choice does not depend on the other options. The pool changes between
releases, so they are drawn once, and then kept in the instructor's record or with the learner's log. Up to 0.6.0, an
incident had two questions, about the place of its fault and about what was wrong there. Their options keep them.
"""

from __future__ import annotations

import hashlib
import random
from collections.abc import Collection, Mapping, Sequence
from string import ascii_lowercase
from typing import Any, NamedTuple

from k8scourse.tasks.incidents.pool import Data, ShopFault, read_data
from k8scourse.tasks.variants import DrawnOption, DrawnOptions, substitute_variables

_WRONG_PLACES = 4


class _EarlierFault(NamedTuple):
    """The fields of a fault from which release 0.4.0 drew options."""

    symptom: str
    place: str
    why: str
    wrong: Sequence[str]


def question_id(number: int) -> str:
    """Return the ID of the question about a fault, which is counted from 1."""
    return f"how-{number}"


def earlier_question_ids(number: int) -> tuple[str, str]:
    """Return the IDs of the two questions that releases up to 0.6.0 asked about a fault."""
    return f"where-{number}", f"why-{number}"


def draw_options(faults: Sequence[str], pool: Mapping[str, ShopFault], seed: str) -> DrawnOptions:
    """Return the options for an incident that has the *faults* of a *pool*, in the order that *seed* gives them."""
    options = {}
    for number, name in enumerate(faults, 1):
        options[question_id(number)] = _shuffled(pool[name].answer, pool[name].wrong, random.Random(f"{seed} {name}"))
    return options


def _draw_as_0_4_0(faults: Sequence[str], pool: Mapping[str, _EarlierFault], seed: str) -> DrawnOptions:
    options = {}
    for number, name in enumerate(faults, 1):
        fault = pool[name]
        chance = random.Random(f"{seed} {name}")
        others = [other for key, other in pool.items() if key not in faults and other.place != fault.place]
        chance.shuffle(others)
        # The learner knows what they have touched, so the real choice is among similar objects and symptoms.
        kind = fault.place.split()[0]
        others.sort(key=lambda other: (not other.place.startswith(kind)) + (other.symptom != fault.symptom))
        places = list(dict.fromkeys(other.place for other in others))[:_WRONG_PLACES]
        where, why = earlier_question_ids(number)
        options[where] = _shuffled(fault.place, places, chance)
        options[why] = _shuffled(fault.why, fault.wrong, chance)
    return options


def _shuffled(right: str, wrong: Sequence[str], chance: random.Random) -> list[DrawnOption]:
    texts = chance.sample([right, *wrong], len(wrong) + 1)
    return [DrawnOption(hashlib.sha256(text.encode()).hexdigest()[:8], text, text == right) for text in texts]


def are_lettered(options: DrawnOptions) -> bool:
    """Return whether options come from `lettered_options`, which marks their incident as one of release 0.4.0."""
    return any(len(option.name) == 1 for own in options.values() for option in own)


def lettered_options(faults: Sequence[str], names: Data, chapters: Collection[int], seed: str) -> DrawnOptions:
    """Return the options as release 0.4.0 showed them. It did not keep them, and saved a choice as a letter.

    Args:
        faults: The IDs of the incident's faults.
        names: The `Shop.names` of its design.
        chapters: The chapters whose faults the learner could have had.
        seed: The seed of the variant.

    Returns:
        The options, or none if that release did not have these faults.
    """
    pool = {}
    for name, entry in read_data("options-0.4.0.yaml").items():
        if set(entry["chapters"]).issubset(chapters) and set(entry.get("names", ())).issubset(names):
            texts: dict[str, Any] = {key: entry[key] for key in _EarlierFault._fields}
            pool[name] = _EarlierFault(**substitute_variables(texts, names))
    if not pool.keys() >= set(faults):
        return {}
    lettered = {}
    for question, options in _draw_as_0_4_0(faults, pool, seed).items():
        lettered[question] = [option._replace(name=ascii_lowercase[index]) for index, option in enumerate(options)]
    return lettered
