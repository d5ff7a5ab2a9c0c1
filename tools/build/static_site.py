"""Builds the built-in course as a static site, with the documentation.

python -m tools.build.static_site [FOLDER]        default: dist/lite
"""

import argparse
import os
import sys
from collections.abc import Sequence
from pathlib import Path

from k8scourse.host.output import OutputConflictError, OutputFolder
from k8scourse.publishing.static_site import SiteError, run_step, write_site
from tools import ROOT
from tools.build.repository_links import repository_links


def build(target: Path, *, has_docs: bool = False) -> None:
    """Write the site to *target*, replacing an earlier build. Raises SiteError, OutputConflictError."""
    links = repository_links(ROOT, os.environ)
    with OutputFolder(target, "build_site.py").rebuild() as staging:
        write_site(staging, ROOT / "lite", ROOT / "build" / "site", has_docs=has_docs, links=links)
        if has_docs:
            command = [sys.executable, "-m", "mkdocs", "build", "--quiet", f"--site-dir={staging / 'docs'}"]
            run_step(command, ROOT, {**os.environ, "K8SCOURSE_HOMEPAGE": "../"})
            (staging / "docs" / "404.html").unlink()  # It finds its styles only at the root of a server.


def main(words: Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description="Build the course as a static site.")
    parser.add_argument("folder", nargs="?", type=Path, default=ROOT / "dist" / "lite", help="default: dist/lite")
    target: Path = parser.parse_args(words).folder
    try:
        build(target, has_docs=True)
    except (SiteError, OutputConflictError) as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    print(f"written: {target} (preview with: python -m http.server -d {target})")
    return 0


if __name__ == "__main__":
    sys.exit(main())
