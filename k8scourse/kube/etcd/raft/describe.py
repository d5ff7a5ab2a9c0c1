"""Parses and formats configurations and their changes as etcd's library does (etcd-io/raft: util.go)."""

import json

from k8scourse.kube.etcd.raft.types import (
    ADD_LEARNER,
    ADD_VOTER,
    REMOVE,
    UPDATE,
    ConfChange,
    ConfChangeSingle,
    ConfState,
)

CHANGE_LETTERS = {"v": ADD_VOTER, "l": ADD_LEARNER, "r": REMOVE, "u": UPDATE}


def parse_changes(text: str) -> tuple[ConfChangeSingle, ...]:
    """Parse configuration changes such as `v1 l2 r3`. Raises ValueError with etcd's message."""
    changes = []
    for word in text.split():
        if len(word) < 2:
            raise ValueError(f"unknown token {word}")
        if word[0] not in CHANGE_LETTERS:
            raise ValueError(f"unknown input: {word}")
        if not word[1:].isdecimal():
            raise ValueError(f"strconv.ParseUint: parsing {json.dumps(word[1:])}: invalid syntax")
        changes.append(ConfChangeSingle(CHANGE_LETTERS[word[0]], int(word[1:])))
    return tuple(changes)


def conf_change_text(change: ConfChange) -> str:
    """Format a configuration change in the long form that the leader logs when it ignores one."""
    steps = [f"changes:{{type:{step.kind} node_id:{step.node}}}" for step in change.changes]
    return " ".join([f"transition:{change.transition}", *steps])


def conf_state_text(state: ConfState) -> str:
    """Format a configuration in long form."""
    groups = ("voters", "learners", "voters_outgoing", "learners_next")
    words = [f"{name}:{node}" for name in groups for node in getattr(state, name)]
    return " ".join([*words, f"auto_leave:{str(state.auto_leave).lower()}"])
