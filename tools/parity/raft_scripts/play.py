"""Run a script and compare its actual output with the expected output."""

from typing import NamedTuple

from tools.parity.raft_scripts.interaction import InteractionPlayer
from tools.parity.raft_scripts.rules import ConfChangePlayer, QuorumPlayer
from tools.parity.raft_scripts.script import Block, Player, print_output, read_script

STATE_COMMANDS = frozenset({"raft-state", "raft-log", "status"})
"""Commands that print state rather than a trace of events."""


class Difference(NamedTuple):
    """A command whose output differs from the expected output."""

    line: int
    command: str
    expected: str
    found: str


class ScriptResult(NamedTuple):
    """The script with its new output, and where that differs from the old one."""

    text: str
    differences: tuple[Difference, ...]
    blocks: int


def _player(block: Block) -> Player:
    for player in (QuorumPlayer, ConfChangePlayer):
        if block.command.name in player.commands:
            return player()
    return InteractionPlayer()


def play(text: str, *, states: bool = False) -> ScriptResult:
    """Run the script *text*. With *states*, compare and replace only state output. Raises ScriptError."""
    player: Player | None = None
    printed: list[str] = []
    differences: list[Difference] = []
    blocks = 0
    for block in read_script(text):
        if isinstance(block, str):
            printed.append(block)
            break
        player = player or _player(block)
        output = print_output(player(block.command))
        expected = print_output(block.expected)
        blocks += 1
        if states and block.command.name not in STATE_COMMANDS:
            output = expected
        if output != expected:
            found = output.removeprefix("----\n")
            differences.append(Difference(block.command.line, block.command.name, block.expected, found))
        printed += [block.before, output, block.after]
    return ScriptResult("".join(printed), tuple(differences), blocks)
