"""Chooses the tests that `make check` runs: the folder that mirrors a changed file, and others that it can break.

>>> affected_tests([Path("k8scourse/kube/controllers/taint_eviction.py")])
['tests/conformance', 'tests/kube/controllers', 'tests/repo']
"""

from collections.abc import Iterable
from pathlib import Path

from tools import ROOT

_PUBLIC_API = ("tests/test_public_api.py", "tests/test_docstrings.py")
_ALSO = {
    "k8scourse/*.py": _PUBLIC_API,
    "k8scourse/expect.py": ("tests/test_expect.py",),
    "k8scourse/*_plugin.py": ("tests/authoring",),
    "k8scourse/messages/**": ("tests/tools/test_message_types.py", "tests/widgets"),
    "k8scourse/kube/**": ("tests/conformance",),
    "k8scourse/simulation/**": ("tests/conformance",),
    "k8scourse/scenario/**": ("tests/conformance",),
    "k8scourse/cluster/*.py": ("tests/conformance", *_PUBLIC_API),
    "k8scourse/checking/**": ("tests/content",),
    "k8scourse/tasks/**": ("tests/content",),
    "k8scourse/upgrades/**": ("tests/releases",),
    "tests/support/conformance_keywords/**": ("tests/conformance", "tests/scenario"),
    "exercises/**": ("tests/content",),
    "notebooks/**": ("tests/notebooks",),
    "tools/**": ("tests/tools",),
}
"""The tests of the files that match a pattern, besides those in their mirror."""
_GRADING_RULES = tuple(f"k8scourse/checking/{name}/**" for name in ("rules", "keywords", "effects"))


def affected_tests(files: Iterable[Path]) -> list[str]:
    """Return the files and folders of tests for changes to *files*, which are relative to the repository."""
    tests = {"tests/repo"}  # It is quick, and covers the documents and the configuration.
    for file in files:
        if mirror := _mirror(file):
            tests.add(mirror)
        for pattern, others in _ALSO.items():
            if file.full_match(pattern):
                tests.update(others)
    return sorted(tests)


def can_change_grades(files: Iterable[Path]) -> bool:
    """Return whether a change to *files* can cost the solution of an exercise its points."""
    return any(file.full_match(pattern) for file in files for pattern in _GRADING_RULES)


def _mirror(file: Path) -> str | None:
    """Return the nearest folder of tests that mirrors a file. Only what all tests share is mirrored by all of them."""
    top, *inner = file.parent.parts or ("",)
    if top not in ("k8scourse", "tests"):
        return None
    if file.full_match("tests/test_*.py"):
        return file.as_posix() if (ROOT / file).is_file() else None
    mirror = Path("tests", *(name for name in inner if name != "support"))
    nearest = next(folder for folder in (mirror, *mirror.parents) if (ROOT / folder).is_dir()).as_posix()
    return None if top == "k8scourse" and nearest == "tests" else nearest
