"""The `k8scourse lab [FOLDER]` command."""

import argparse
from pathlib import Path

from k8scourse.cli.subparsers import SubParsers
from k8scourse.course.launcher.lab import FIRST_PAGE, open_in_hub, open_lab, sync_work_folder
from k8scourse.course.working_folder.course_source import published_course, record_course
from k8scourse.course.working_folder.location import WORK_FOLDER


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``lab`` subcommand."""
    parser = subparsers.add_parser(
        "lab",
        help="open the course in JupyterLab",
        description=(
            "Copy chapters and exercises into a working folder and open JupyterLab there. Your changes are never "
            "overwritten. Set BROWSER to override the default browser. Your own Jupyter settings are not used."
        ),
        epilog="Any further options, such as --ip=0.0.0.0, are passed to Jupyter. Put them last.",
        allow_abbrev=False,
    )
    parser.add_argument(
        "folder", nargs="?", type=Path, default=Path(WORK_FOLDER), help=f"working folder (default: {WORK_FOLDER})"
    )
    parser.add_argument("--no-browser", action="store_true", help="print the address instead of opening a browser")
    parser.add_argument("--port", type=int, metavar="N", help="the port to listen on (default: 8888, or the next free)")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--hub", action="store_true", help="run as a user's server in a hub that has only this course")
    mode.add_argument("--copy-only", action="store_true", help="create or update the working folder, and start nothing")
    parser.set_defaults(run_command=main, passed_on=())
    return parser


def main(args: argparse.Namespace) -> int:
    """Open the course in JupyterLab and return its exit code."""
    if course := published_course(Path()):
        record_course(args.folder.expanduser(), course)
    if args.copy_only:
        print(*sync_work_folder(args.folder), f"The course begins at {args.folder / FIRST_PAGE}", sep="\n")
        return 0
    options = ["--no-browser"] if args.no_browser else []
    if args.port is not None:
        options.append(f"--port={args.port}")
    start = open_in_hub if args.hub else open_lab
    return start(args.folder, [*options, *args.passed_on])
