"""`k8scourse work`: move a learner's work between computers in one file."""

from __future__ import annotations

import argparse
import sys
from pathlib import Path

from k8scourse.cli.subparsers import SubParsers
from k8scourse.course.learner.archive import ArchiveError, pack_work, restore_work
from k8scourse.course.learner.progress import working_folder
from k8scourse.course.learner.work_folder import OUTLINE_FILE


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``work`` subcommand."""
    parser = subparsers.add_parser(
        "work",
        help="download or restore your work",
        description=(
            "Save your progress, files and notebooks in one zip file, or merge such a file into your working folder. "
            "Restoring never overwrites your changes and never lowers a score."
        ),
    )
    parser.add_argument("action", choices=("download", "restore"))
    parser.add_argument("file", type=Path, metavar="FILE", help="the zip file")
    parser.add_argument("--folder", type=Path, metavar="WORK", help="working folder (default: this one, or ./work)")
    parser.set_defaults(run_command=main)
    return parser


def main(args: argparse.Namespace) -> int:
    """Write or restore the archive, and return the exit code."""
    folder = args.folder or working_folder()
    if not (folder / OUTLINE_FILE).is_file():
        return _fail(f"{folder} is not a working folder; create one with `k8scourse lab`, or pass --folder")
    if args.action == "download":
        archive, notes = pack_work(folder)
        with args.file.open("xb") as file:  # An existing file may be the only copy of other work.
            file.write(archive)
        print(f"Your work is saved in {args.file}.", *notes, sep="\n")
        return 0
    try:
        print(*restore_work(args.file.read_bytes(), folder).notes, sep="\n")
    except ArchiveError as error:
        return _fail(f"{args.file}: {error}")
    return 0


def _fail(message: str) -> int:
    print(f"k8scourse: {message}", file=sys.stderr)
    return 1
