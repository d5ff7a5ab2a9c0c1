"""Lets an incident that an earlier release has handed out or begun ask what it asked then.

Release 0.4.0 had other goals, kept no options, and saved a choice as a letter. Up to 0.6.0, an incident had two
questions about each fault: where it was, and what was wrong there.
"""

import random
from collections.abc import Callable, Collection, Mapping, Sequence
from string import ascii_lowercase
from typing import Any

from k8scourse.upgrades.data_files import read_data

Data = Mapping[str, Any]
Options = Mapping[str, Sequence[tuple[str, str, bool]]]
"""For each question, the name and the text of each option, and whether it is right."""

_WRONG_PLACES = 4
_WHY = "Each of these could have caused the problem. Which one did?"
_WRONG_PLACE = "The fault was not there. Think of what the commands showed you."
_WRONG_CAUSE = "That can happen, but it is not what the commands showed here."


def unrecorded_options(
    faults: Sequence[str], names: Data, chapters: Collection[int], seed: str, substitute: Callable[[Any, Data], Any]
) -> Options:
    """Return the options of an incident whose log or record has none, as release 0.4.0 showed them.

    Args:
        faults: The IDs of the incident's faults.
        names: The `Shop.names` of its design.
        chapters: The chapters whose faults the learner could have had.
        seed: The seed of the variant.
        substitute: Puts *names* into the texts of a fault.

    Returns:
        The options, or none if that release did not have these faults.
    """
    pool = {}
    for name, entry in read_data("options-0.4.0.yaml").items():
        if set(entry["chapters"]).issubset(chapters) and set(entry.get("names", ())).issubset(names):
            pool[name] = substitute({key: entry[key] for key in ("symptom", "place", "why", "wrong")}, names)
    if not pool.keys() >= set(faults):
        return {}
    options = {}
    for number, name in enumerate(faults, 1):
        fault = pool[name]
        chance = random.Random(f"{seed} {name}")
        others = [other for key, other in pool.items() if key not in faults and other["place"] != fault["place"]]
        chance.shuffle(others)
        kind = fault["place"].split()[0]
        others.sort(key=lambda other: (not other["place"].startswith(kind)) + (other["symptom"] != fault["symptom"]))
        places = list(dict.fromkeys(other["place"] for other in others))[:_WRONG_PLACES]
        where, why = two_question_ids(number)
        options[where] = _lettered(fault["place"], places, chance)
        options[why] = _lettered(fault["why"], fault["wrong"], chance)
    return options


def _lettered(right: str, wrong: Sequence[str], chance: random.Random) -> list[tuple[str, str, bool]]:
    texts = chance.sample([right, *wrong], len(wrong) + 1)
    return [(ascii_lowercase[index], text, text == right) for index, text in enumerate(texts)]


def kept_parts(options: Options) -> Data:
    """Return what an incident with these options has in place of parts of `incident.yaml`, which is mostly nothing."""
    is_lettered = any(len(name) == 1 for own in options.values() for name, _, _ in own)
    return read_data("incident-0.4.0.yaml") if is_lettered else {}


def two_question_ids(number: int) -> tuple[str, str]:
    """Return the IDs of the two questions about a fault, which is counted from 1."""
    return f"where-{number}", f"why-{number}"


def kept_questions(options: Options, number: int, count: int) -> list[tuple[str, str, str]]:
    """Return the ID, the text and the feedback of the two questions about one of *count* faults."""
    where, why = two_question_ids(number)
    which = f" behind report {number}" if count > 1 else ""
    why_text = kept_parts(options).get("why", {}).get("question", _WHY)
    return [(where, f"Where was the fault{which}?", _WRONG_PLACE), (why, why_text, _WRONG_CAUSE)]
