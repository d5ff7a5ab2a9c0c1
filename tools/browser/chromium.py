"""Print the path of the Chromium used by browser tests, or installation advice. Uses only the standard library."""

import os
import shutil
import sys
from pathlib import Path

PROGRAMS = ("chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
APPLICATIONS = (
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "~/Applications/Chromium.app/Contents/MacOS/Chromium",
    "~/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
)
ADVICE = (
    "the tests need a browser: install Chromium or Chrome (Debian: apt-get install chromium), or set "
    "CHROMIUM=/path/to/it"
)


class BrowserNotFoundError(RuntimeError):
    """Chromium was not found. The message explains how to install it."""


def find_browser() -> str:
    """Return the path of Chromium, searching $CHROMIUM, then PATH, then macOS applications."""
    named = os.environ.get("CHROMIUM")
    if named:
        found = shutil.which(named)
        if found is None:
            raise BrowserNotFoundError(f"CHROMIUM={named} is not a program: {ADVICE}")
        return found
    for program in PROGRAMS:
        if found := shutil.which(program):
            return found
    for application in APPLICATIONS:
        path = Path(application).expanduser()
        if os.access(path, os.X_OK):
            return str(path)
    raise BrowserNotFoundError(ADVICE)


def main() -> int:
    try:
        print(find_browser())
    except BrowserNotFoundError as error:
        print(f"k8scourse: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
