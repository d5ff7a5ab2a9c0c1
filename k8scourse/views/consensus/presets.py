"""Raft groups that are about to demonstrate one mechanism."""

from k8scourse.views.consensus.raft_lab import RaftLab

_ISOLATED = ("campaign 1", "settle", "propose 1 a", "settle", "partition 1 2,3,4,5", "propose 1 b")
PRESETS = {
    "New cluster": (),
    "Split vote": ("crash 5", "campaign 1", "campaign 3", "deliver 1 2", "deliver 3 4"),
    "Isolated leader": _ISOLATED,
    "Log repair": (*_ISOLATED, "propose 1 c", "campaign 2", "settle", "propose 2 d", "settle", "heal"),
}


def preset_lab(name: str) -> RaftLab:
    """Return five members without PreVote and CheckQuorum, as in the Raft paper. Raises ValueError if unknown."""
    if name not in PRESETS:
        raise ValueError(f"unknown scenario {name!r}; choose from: {', '.join(PRESETS)}")
    return RaftLab(5, pre_vote=False, check_quorum=False).do(*PRESETS[name])
