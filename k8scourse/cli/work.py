"""`k8scourse work`: open and hand in assignments, move a learner's work between computers, and replay a report."""

import argparse
import sys
from pathlib import Path

from k8scourse.cli.subparsers import SubParsers, add_verb
from k8scourse.content.folders import using_course
from k8scourse.course.launcher.lab import sync_work_folder
from k8scourse.course.problem_report.file_format import MAX_REPORT_BYTES
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import HISTORY_NOTE, hand_in, save_hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.course.transfer.restore import read_download, restore_work
from k8scourse.course.working_folder.course_files import OUTLINE_FILE
from k8scourse.course.working_folder.course_source import course_of
from k8scourse.course.working_folder.file_merge import ArchiveError
from k8scourse.course.working_folder.location import WORK_FOLDER, source_around, working_folder
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.errors import K8sCourseError
from k8scourse.host.atomic import write_new_file
from k8scourse.session.event_sourcing import STYLE
from k8scourse.tasks.assignment_file import AssignmentError


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``work`` subcommand."""
    parser = subparsers.add_parser(
        "work", description="Open and hand in assignments, download and restore your work, or replay a report."
    )
    verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")

    def add(name: str, action: object, text: str) -> argparse.ArgumentParser:
        verb = add_verb(verbs, name, text)
        verb.add_argument("--folder", type=Path, metavar="WORK", help="working folder (default: this one, or ./work)")
        verb.set_defaults(action=action)
        return verb

    opening = add("open", _open, "open an assignment file; a corrected one keeps your work")
    opening.add_argument("file", type=Path, metavar="FILE", help="the file from your instructor")
    opening.add_argument("--id", required=True, help="the ID that your instructor gave you")
    opening.add_argument("--name", default="", metavar="NAME", help="your full name, which shows that the ID is yours")
    handing_in = add("hand-in", _hand_in, "write the file to submit for an assignment")
    handing_in.add_argument("name", metavar="ASSIGNMENT", help="the name of an assignment that you have opened")
    handing_in.add_argument("--out", type=Path, default=Path(), metavar="DIR", help="where to write it (default: here)")
    handing_in.add_argument(
        "--without-lesson-answers", action="store_true", help="leave out your predictions and explanations"
    )
    download = add("download", _download, "save your progress, files and notebooks in one zip file")
    restore = add("restore", _restore, "merge such a file into your working folder, without overwriting your changes")
    download.add_argument("file", type=Path, metavar="FILE", help="the zip file")
    restore.add_argument("file", type=Path, metavar="FILE", help="the zip file, or the folder into which it unpacks")
    replaying = verbs.add_parser(
        "replay",
        help="replay a file from Report a problem",
        description="Repeat the commands in a file from Report a problem, and check the result. This changes no files.",
    )
    replaying.add_argument("file", type=Path, metavar="FILE", help="the file from Report a problem")
    replaying.set_defaults(run_command=_replay)
    parser.set_defaults(run_command=main)
    return parser


def main(args: argparse.Namespace) -> int:
    """Run the command, and return the exit code."""
    folder = args.folder or working_folder()
    if not (folder / OUTLINE_FILE).is_file():
        is_in_source = not args.folder and source_around(Path.cwd()) is not None
        if args.verb not in ("open", "restore") and not is_in_source:
            return _fail(f"{folder} is not a working folder; change to yours, or pass --folder")
        if not (args.folder or is_in_source):
            folder = Path(WORK_FOLDER)
        print(f"Created the working folder {folder}.", *sync_work_folder(folder), sep="\n")
    for note in open_working_folder(folder):
        print(note)
    try:
        with using_course(course_of(folder)):
            args.action(args, folder)
    except (ArchiveError, AssignmentError) as error:
        return _fail(f"{args.file}: {error}" if "file" in args else str(error))
    return 0


def _open(args: argparse.Namespace, folder: Path) -> None:
    assignment, result = open_assignment(args.file.read_bytes(), args.id, folder, args.name)
    print(*result.notes, sep="\n")
    if not assignment.full_name:
        print('Your instructor checks your ID against your name, so run this command again with --name "YOUR NAME".')
    for item in assignment.items:
        place = f"the lesson task {item.id}" if item.kind == "task" else folder / assignment.path(item)
        due = f" (due {item.due.replace('T', ' ')})" if item.due else ""
        print(f"- {item.title}{due}: {place}")
        if item.kind == "question":
            for line in item.content.splitlines():
                print("   ", "".join(filter(str.isprintable, line)))
    print(f"When you have finished, run `k8scourse work hand-in {assignment.name}`.")


def _hand_in(args: argparse.Namespace, folder: Path) -> None:
    submission = hand_in(folder, args.name)
    archive = submission.archive_without_lesson_answers if args.without_lesson_answers else submission.archive
    path = save_hand_in(args.out / submission.file_name, archive)
    for status in submission.items:
        print(f"{status.state:8} {status.title}: {status.detail}")
    print(HISTORY_NOTE)
    if submission.lesson_answers and not args.without_lesson_answers:
        print(
            f"It also has {submission.lesson_answers} from the lessons, which are never graded. "
            "To leave them out, add --without-lesson-answers."
        )
    print(*submission.notes, f"Wrote {path}. Your work is not handed in until you submit this file.", sep="\n")


def _download(args: argparse.Namespace, folder: Path) -> None:
    archive, notes = pack_work(folder)
    write_new_file(args.file, archive)
    print(f"Your work is saved in {args.file}.", *notes, sep="\n")


def _restore(args: argparse.Namespace, folder: Path) -> None:
    print(*restore_work(read_download(args.file), folder).notes, sep="\n")


def _replay(args: argparse.Namespace) -> int:
    # Only an instructor or a maintainer replays a report, so the other verbs load nothing of the grader.
    from k8scourse.cli.report_replay import limited_replay
    from k8scourse.grading.sanitize import printable

    with args.file.open("rb") as file:
        content = file.read(MAX_REPORT_BYTES + 1)
    try:
        for text in limited_replay(content):
            # A command can print codes that would control this terminal.
            print(printable(STYLE.sub("", text).expandtabs()).removesuffix("\n"), flush=True)
    except K8sCourseError as error:
        return _fail(printable(f"{args.file}: {error}"))
    return 0


def _fail(message: str) -> int:
    print(f"k8scourse: {message}", file=sys.stderr)
    return 1
