"""Run a script in the test format of etcd's Raft library on the simulator, and print it with the actual output.

`diff FILE <(python -m tools.parity.play_raft_script FILE)` is empty if it matches. The exit code is 1 if it does not.
"""

import argparse
import sys
from collections.abc import Sequence
from pathlib import Path

from tools.parity.raft_scripts.play import play
from tools.parity.raft_scripts.script import ScriptError


def main(words: Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path, metavar="FILE")
    parser.add_argument("--states", action="store_true", help="compare only state tables, not messages and logs")
    arguments = parser.parse_args(words)
    try:
        played = play(arguments.file.read_text(encoding="utf-8"), states=arguments.states)
    except (OSError, ScriptError) as error:
        print(f"k8scourse: {arguments.file}: {error}", file=sys.stderr)
        return 2
    sys.stdout.write(played.text)
    return 1 if played.differences else 0


if __name__ == "__main__":
    sys.exit(main())
