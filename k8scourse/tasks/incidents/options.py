"""The options of the question that follows the repair of a fault.

An option is named after its text, so a saved choice does not depend on the other options. The pool changes between
releases, so they are drawn once, and then kept in the instructor's record or with the learner's log.
"""

import hashlib
import random
from collections.abc import Collection, Mapping, Sequence

from k8scourse.tasks.incidents.pool import Data, ShopFault
from k8scourse.tasks.variants import DrawnOption, DrawnOptions, substitute_variables
from k8scourse.upgrades.incidents import unrecorded_options


def question_id(number: int) -> str:
    """Return the ID of the question about a fault, which is counted from 1."""
    return f"how-{number}"


def draw_options(faults: Sequence[str], pool: Mapping[str, ShopFault], seed: str) -> DrawnOptions:
    """Return the options for an incident that has the *faults* of a *pool*, in the order that *seed* gives them."""
    options = {}
    for number, name in enumerate(faults, 1):
        options[question_id(number)] = _shuffled(pool[name].answer, pool[name].wrong, random.Random(f"{seed} {name}"))
    return options


def _shuffled(right: str, wrong: Sequence[str], chance: random.Random) -> list[DrawnOption]:
    texts = chance.sample([right, *wrong], len(wrong) + 1)
    return [DrawnOption(hashlib.sha256(text.encode()).hexdigest()[:8], text, text == right) for text in texts]


def restored_options(faults: Sequence[str], names: Data, chapters: Collection[int], seed: str) -> DrawnOptions:
    """Return the options of an incident whose log or record has none. See `unrecorded_options`."""
    options = unrecorded_options(faults, names, chapters, seed, substitute_variables)
    return {question: list(map(DrawnOption._make, own)) for question, own in options.items()}
