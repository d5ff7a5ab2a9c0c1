"""Runs the instructor's review pages."""

import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

COURSE = (sys.executable, "-m", "k8scourse", "course")


@contextmanager
def running_review(course: Path, *arguments: str) -> Iterator[str]:
    """Run `course review` with some *arguments* in a course's folder, and yield the address of its pages."""
    with subprocess.Popen([*COURSE, "review", *arguments], cwd=course, stdout=subprocess.PIPE, text=True) as server:
        try:
            yield next(found[0] for line in server.stdout or () if (found := re.search(r"http://\S+", line)))
        finally:
            server.send_signal(signal.SIGINT)
