"""Reads the glossary's definitions, which the lessons show on hover and focus."""

import re

_ENTRY = re.compile(r"^\*\*([^*(]+?)(?: \((.+?)\))?:\*\* (.+?)(?: See \[.*)?$", re.M)
_KINDS = ("Deployment", "Gateway", "Ingress", "Job", "Pod", "Role", "Secret", "Service")
"""In lowercase, these are ordinary words."""
_AMBIGUOUS = (
    "Chart", "Context", "Endpoint", "Event", "Isolation", "Layer", "Learner", "Member", "Operator", "Phase",
    "Released", "Status", "Term", "Trigger", "Values", "Verb", "Watch", "Dependent", "Subject", "scratch", "Process",
)  # fmt: skip
"""The lessons also use these words in other meanings, for which the definition would be wrong."""


def definitions(markdown: str) -> dict[str, str]:
    """Return the definition of each spelling of a term, given the entries `**Term (ABBREVIATION):** Definition.`"""
    by_term = {}
    for term, addition, text in _ENTRY.findall(markdown):
        # An addition such as "(etcd)" distinguishes several meanings, and the right one cannot be known.
        if term in _AMBIGUOUS or (addition and not addition[1:].isupper()):
            continue
        spellings = [term, addition] if addition else [term]
        first_word = term.split()[0]
        if first_word[1:].islower() and first_word not in _KINDS:
            spellings.append(term[0].lower() + term[1:])
        by_term |= dict.fromkeys(spellings, f"{term}: {text.replace('`', '')}")
    return by_term
