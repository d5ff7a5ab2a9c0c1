"""A teacher waits only for what is new: python -m benchmarks.assigning [LEARNERS], by default for 200 learners."""

import sys
import tempfile
from pathlib import Path

from benchmarks.answers import enroll
from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, command, report


def first_midterm(course: Path, learners: int, checkout: Path) -> float:
    """Create the term's course, and return the CPU seconds of assigning its midterm."""
    command(course.parent, f"course init {course.name} --plan term", checkout)
    (course / "secret.txt").write_text("the same secret for both versions", "utf-8")
    enroll(course, learners)
    return command(course, "course assign midterm", checkout)


def main(learners: int = 200) -> int:
    """Run the benchmark and return 1 if a limit is exceeded."""
    with baseline_checkout() as baseline, tempfile.TemporaryDirectory() as folder:
        before = first_midterm(Path(folder, "before"), learners, baseline)
        course = Path(folder, "now")
        first = first_midterm(course, learners, ROOT)
        enroll(course, learners + 1)
        one_more = command(course, "course assign midterm")
        slides, again = (command(course, "course slides") for _ in range(2))
    return report(
        [
            Measurement(f"assigning the midterm to {learners} learners", first, BASELINE, before, limit=1.5),
            Measurement("adding one learner", one_more, "the first time", first, limit=0.2),
            Measurement("slides, the second time", again, "the first time", slides, limit=0.1),
        ]
    )


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
