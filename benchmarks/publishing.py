"""What a teacher waits for: python -m benchmarks.publishing"""

from __future__ import annotations

import sys
from contextlib import chdir
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks.measure import Measurement, alternately, report, time_program
from benchmarks.simulator import STARTUP
from k8scourse.content.folders import content_dir
from k8scourse.course.launcher.lab import sync_work_folder
from tests.support.own_course import LESSON, add_cell, create_own_course

_BUILD = """
import contextlib, io
from k8scourse.cli.main import main
with contextlib.redirect_stdout(io.StringIO()):
    assert main(["course", "build"]) == 0
"""
_OPEN = """
import os
os.chdir({folder!r})
from IPython.core.interactiveshell import InteractiveShell
shell = InteractiveShell.instance()
shell.run_cell("%load_ext k8scourse\\n%lesson {chapter}/services").raise_error()
service = shell.magics_manager.registry["WorkbenchMagics"].service
service.workbench("")
service.workbench("{chapter}/pod-that-returns")
"""


def main() -> int:
    edits = count()

    def build_again() -> float:
        add_cell(Path(LESSON), f"Edit {next(edits)}")
        return time_program(_BUILD)

    with TemporaryDirectory() as folder, chdir(create_own_course(Path(folder))):
        # The teacher's lesson and task are copies of ours, so that only the way of finding them differs.
        for name in ("lessons/services.yaml", "tasks/pod-that-returns.yaml"):
            copy = Path("exercises/labs", name)
            copy.parent.mkdir(exist_ok=True)
            copy.write_bytes((content_dir("exercises") / "concepts" / name).read_bytes())
        add_cell(Path(LESSON), "%lesson labs/services\n%task labs/pod-that-returns")
        building, first_command = alternately(5, build_again, lambda: time_program(STARTUP))
        sync_work_folder(Path("public/work"))
        sync_work_folder(Path("work"))
        theirs = _OPEN.format(folder="public/work/notebooks", chapter="labs")
        ours = _OPEN.format(folder="work/notebooks", chapter="concepts")
        own, built_in = alternately(7, lambda: time_program(theirs), lambda: time_program(ours))
    return report(
        [
            Measurement("building again after one edit", building, 10, "the first command", first_command),
            Measurement("a kernel opens a teacher's lesson and task", own, 1, "ours", built_in, limit=1.2),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
