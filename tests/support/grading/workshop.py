"""A course without a roster, whose only assignment has the exercises in a given folder."""

import argparse
import io
from contextlib import redirect_stdout
from pathlib import Path

import yaml

from k8scourse.cli import course

OUT = "grades/lab"
_ASSIGNMENT_KEYS = ("exercises", "due", "worksheet", "canvas_assignment")


def parse(*words: object) -> argparse.Namespace:
    parser = argparse.ArgumentParser()
    course.add_parser(parser.add_subparsers())
    return parser.parse_args(["course", *map(str, words)])


def write_workshop(folder: Path, root: Path, submissions: object, **settings: object) -> None:
    """Write course.yaml. *settings* are keys of the course or of its assignment."""
    folder.mkdir(exist_ok=True)
    if not (folder / "exercises").exists():
        (folder / "exercises").symlink_to(root)
    assignment = {"exercises": ["demo"], "submissions": str(submissions)}
    assignment |= {key: settings.pop(key) for key in _ASSIGNMENT_KEYS if key in settings}
    content = {"title": "Lab", "roster": False, "secret_file": False, **settings, "assignments": {"lab": assignment}}
    (folder / "course.yaml").write_text(yaml.safe_dump(content), "utf-8")


def run_grade(folder: Path, *options: object, code: int = 0) -> str:
    """Grade the workshop in *folder*, check the exit code, and return the output."""
    with redirect_stdout(io.StringIO()) as printed:
        assert course.main(parse("grade", "lab", "-C", folder, *options)) == code
    return printed.getvalue()
