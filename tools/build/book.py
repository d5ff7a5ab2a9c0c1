"""Builds the book of the built-in course without the site around it (`make book`).

python -m tools.build.book [FOLDER]        default: dist/book
"""

import argparse
import sys
from collections.abc import Sequence
from pathlib import Path

from k8scourse.content.current_outline import course_outline
from k8scourse.host.output import OutputConflictError, OutputFolder
from k8scourse.publishing.book.writer import write_book
from k8scourse.publishing.experiment_page import course_experiments, record_all
from tools import ROOT


def main(words: Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description="Build the course as a book.")
    parser.add_argument("folder", nargs="?", type=Path, default=ROOT / "dist" / "book", help="default: dist/book")
    target: Path = parser.parse_args(words).folder
    try:
        with OutputFolder(target, "make book").rebuild() as staging:
            names = course_experiments(course_outline().chapters)
            write_book(staging, record_all(names, ROOT / "build" / "site" / "experiments"))
    except OutputConflictError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    print(f"The book is in {target}. Open its index.html in a browser.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
