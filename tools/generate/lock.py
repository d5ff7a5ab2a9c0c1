"""Write constraints.txt and Binder's list, and check that no supported computer needs a compiler: `make lock`.

Arguments, such as `--upgrade`, are passed to uv.
"""

import os
import subprocess
import sys
from collections.abc import Iterator

import start
from tools import ROOT

PLATFORMS = (
    ("x86_64-pc-windows-msvc", start.Computer("Windows", "amd64")),
    ("aarch64-pc-windows-msvc", start.Computer("Windows", "arm64")),
    ("x86_64-apple-darwin", start.Computer("macOS", "x86_64", (13, 5))),
    ("aarch64-apple-darwin", start.Computer("macOS", "arm64", (13, 5))),
    ("x86_64-apple-darwin", start.Computer("macOS", "x86_64", (15, 0))),
    ("aarch64-apple-darwin", start.Computer("macOS", "arm64", (15, 0))),
    ("x86_64-manylinux_2_28", start.Computer("glibc", "x86_64", (2, 28))),
    ("aarch64-manylinux_2_28", start.Computer("glibc", "aarch64", (2, 28))),
)
"""uv's name for each platform, and the oldest such computer for which start.py accepts a range of Python versions."""

_COMPILE = (sys.executable, "-m", "uv", "pip", "compile", "pyproject.toml", "--quiet", "--no-annotate")


def write(file: str, *options: str) -> None:
    """Resolve the dependencies, keeping the versions in *file* where possible, and write them with their hashes."""
    output = ("--generate-hashes", "--custom-compile-command=make lock", f"--output-file={file}")
    subprocess.run([*_COMPILE, *options, *output], cwd=ROOT, check=True)


def missing_wheels() -> Iterator[str]:
    """Yield uv's error for each platform and Python that start.py accepts, but that lacks a locked wheel."""
    needed = ("--group=build", f"--constraints={start.LOCK}")
    for platform, computer in PLATFORMS:
        release = ".".join(map(str, computer.release))
        environment = {**os.environ, "MACOSX_DEPLOYMENT_TARGET": release}
        for minor in start.supported_pythons(computer):
            target = ("--only-binary=:all:", f"--python-platform={platform}", f"--python-version=3.{minor}")
            command = [*_COMPILE, *needed, *target]
            done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
            if done.returncode:
                yield f"Python 3.{minor} on {platform} {release}:\n{done.stderr}"


def main() -> int:
    everything = ("--all-extras", "--group=build", "--group=binder")
    write(start.LOCK, *everything, "--universal", "--python-version=3.14", *sys.argv[1:])
    python = (ROOT / "binder/runtime.txt").read_text("ascii").strip().removeprefix("python-")
    binder = ("--python-platform=x86_64-manylinux_2_35", f"--python-version={python}")
    write("binder/requirements.txt", "--group=binder", f"--constraints={start.LOCK}", *binder)
    errors = list(missing_wheels())
    if errors:
        remedy = "Give these platforms an older version in `constraint-dependencies` in pyproject.toml."
        print(*errors, remedy, sep="\n", file=sys.stderr)
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
