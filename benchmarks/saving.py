"""What the browser's backup of the work costs a learner on Binder: python -m benchmarks.saving

The same commands are typed in turn on a temporary server and on an ordinary one, each with 60 solved tasks. The pauses
between them vary, so that some commands meet a backup that is being made, and the mean includes those.
"""

import random
import shutil
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path
from statistics import mean

from playwright.sync_api import Page

from benchmarks.editor import WATCH_TERMINAL
from benchmarks.measure import Measurement, report
from k8scourse.content.current_outline import course_outline
from k8scourse.course import Attempt
from k8scourse.course.working_folder.progress import Progress
from tools.browser.lab import TOKEN, Lab, running_browser, running_course
from tools.browser.workbench import WorkbenchPage

SOLVED_TASKS = 60
ROUNDS = 4
COMMANDS_PER_ROUND = 10
COMMAND = "kubectl get pods"
KEY_MS = 60
READING_MS = (200, 1500)


def solve_tasks(folder: Path) -> None:
    """Write the logs of the reference solutions. Checking them would add only time."""
    tasks = [task for chapter in course_outline().chapters for page in chapter.pages for task in page.tasks]
    for name in [task for task in tasks if not task.startswith("project/")][:SOLVED_TASKS]:
        Attempt.open(name, folder).apply_solution()
        Progress(folder).merge({name: {"best": 1, "points": 1, "solved": True}})


def open_first_task(page: Page, lab: Lab) -> None:
    page.emulate_media(reduced_motion="reduce")
    page.goto(f"{lab.url}/?token={TOKEN}")
    bench = WorkbenchPage(page)
    bench.run(COMMAND, "READY")
    bench.log.evaluate(WATCH_TERMINAL)
    page.wait_for_timeout(15_000)  # The next lesson's kernel starts.


def type_commands(page: Page, seed: int) -> None:
    chance = random.Random(seed)
    page.bring_to_front()
    for _ in range(COMMANDS_PER_ROUND):
        done = page.evaluate("times.length")
        page.keyboard.type(f"{COMMAND}\n", delay=KEY_MS)
        page.wait_for_function("(done) => times.length > done", arg=done)
        page.wait_for_timeout(chance.uniform(*READING_MS))


def main() -> int:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        solve_tasks(folder / "solved")
        browser = stack.enter_context(running_browser(folder))
        pages = []
        for name in ("temporary", "ordinary"):
            shutil.copytree(folder / "solved", folder / name / "work")
            lab = stack.enter_context(running_course(folder / name, is_temporary=name == "temporary"))
            pages.append(browser.new_page())
            open_first_task(pages[-1], lab)
        for seed in range(ROUNDS):
            for page in pages:
                type_commands(page, seed)
        pages[0].wait_for_selector(".k8s-bar-saved[title*='has a backup']")
        with_backup, without = (mean(page.evaluate("times")) / 1000 for page in pages)
    return report(
        [Measurement("Enter to output, with the browser's backup", with_backup, "without", without, limit=1.3)]
    )


if __name__ == "__main__":
    sys.exit(main())
