"""Builds the course as a static site: JupyterLite with Python in the browser, to be served from any folder.

    python -m tools.build.static_site [FOLDER]        default: dist/lite

The site makes no third-party requests. Build-time downloads are pinned in lite/package-lock.json.
"""

from __future__ import annotations

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import jinja2

from k8scourse import __version__
from k8scourse.course.learner.lab import sync_work_folder
from k8scourse.course.outline import START_PAGE, course_outline
from k8scourse.host.build import BUILD_FILE, build_id
from k8scourse.host.output import OutputConflictError, OutputFolder
from k8scourse.kube.machinery.version import RELEASE
from k8scourse.views.drawing.style_sheets import minify, style_sheet
from tools import ROOT
from tools.build.bundle import find_node
from tools.build.course_files import course_files
from tools.build.site_packages import (
    SITE,
    Wheel,
    installed_wheels,
    package_files,
    packed,
    read_wheel,
    standard_library,
    wheel_from_files,
    with_byte_code,
    write_archive,
    write_wheels,
)

LITE = ROOT / "lite"
RE2JS = LITE / "node_modules" / "re2js"
FIGURES = ROOT / "notebooks" / "figures"
CACHE = ROOT / "build" / "site"
PYODIDE = "static/pyodide"
RUNTIME = ("pyodide.mjs", "pyodide.asm.mjs", "pyodide.asm.wasm", "pyodide-lock.json")
"""Runtime files copied from the npm package, excluding type definitions, source maps and consoles."""
LIBRARY = "python_stdlib.zip"
LOADER = "python.mjs"
STUBBED_PACKAGES = ("jedi", "micropip")
"""Packages replaced by empty stubs so that the kernel does not download them.

The installer is unused, and IPython's own completer replaces the 5 MB jedi package.
"""
IPYTHON = f"{SITE}/page_shell/ipython"
"""The IPython profile directory in the browser."""
KERNEL = "@jupyterlite/pyodide-kernel-extension"


class SiteError(RuntimeError):
    """The site build failed."""


def build(target: Path, *, has_docs: bool = False) -> None:
    """Write the site to *target*, replacing an earlier build. Raises SiteError, OutputConflictError."""
    with OutputFolder(target, "build_site.py").rebuild() as staging:
        _populate(staging)
        write_landing_page(staging, has_docs=has_docs)
        if has_docs:
            command = [sys.executable, "-m", "mkdocs", "build", "--quiet", f"--site-dir={staging / 'docs'}"]
            _run(command, ROOT, {**os.environ, "K8SCOURSE_HOMEPAGE": "../"})
            (staging / "docs" / "404.html").unlink()  # It finds its styles only at the root of a server.


def _populate(target: Path) -> None:
    node = fetch_runtime()
    sources = packages()
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor() as pool:
        work = Path(folder, "work")
        sync_work_folder(work)
        frame = pool.submit(build_jupyterlite, Path(folder), work, target, [wheel.name for wheel in sources])
        library = standard_library(LITE / "node_modules" / "pyodide" / LIBRARY)
        library, simulator, *wheels = with_byte_code([library, *sources], node, LITE, CACHE / "byte-code")
        wheels.append(packed(simulator, node))
        frame.result()
    add_python(target / PYODIDE, library, wheels)
    add_loading_screen(target / "lab" / "index.html")


def add_loading_screen(page: Path) -> None:
    """Give JupyterLite's *page* the course's name and loading screen."""
    text = page.read_text(encoding="utf-8").replace("<title>JupyterLite<", "<title>k8scourse<")
    screen = (LITE / "loading.html").read_text(encoding="utf-8")
    style = minify((LITE / "loading.css").read_text(encoding="utf-8"))
    page.write_text(text.replace("</body>", f"<style>{style}</style>{screen}</body>"), encoding="utf-8")


def write_landing_page(target: Path, *, has_docs: bool) -> None:
    """Write the site's first page, with the chapters and numbers of the course as it is now."""
    chapters = course_outline().chapters
    pages = [page for chapter in chapters for page in chapter.pages]
    template = jinja2.Template((LITE / "index.html").read_text(encoding="utf-8"), autoescape=True)
    text = template.render(
        lab="lab/index.html?path=notebooks/",
        start=START_PAGE,
        chapters=chapters,
        tasks=sum(len(page.tasks) for page in pages),
        core_hours=round(sum(page.minutes for page in pages if page.core) / 60),
        version=RELEASE,
        has_docs=has_docs,
        repository=repository_url(),
        downloads=sorted(f"{PYODIDE}/{path.name}" for path in (target / PYODIDE).glob("*")),
    )
    (target / "index.html").write_text(text, encoding="utf-8")
    style = style_sheet("tokens/index") + minify((LITE / "landing.css").read_text(encoding="utf-8"))
    (target / "landing.css").write_text(style, encoding="utf-8")
    images = ROOT / "docs" / "images"
    for path in (LITE / "404.html", images / "logo.svg", *images.glob("experiment-*")):
        shutil.copyfile(path, target / path.name)


def repository_url() -> str:
    """Return the address of the repository whose workflow builds the site, or "" elsewhere."""
    name = os.environ.get("GITHUB_REPOSITORY")
    return f"{os.environ.get('GITHUB_SERVER_URL', 'https://github.com')}/{name}" if name else ""


def fetch_runtime() -> str:
    """Install the packages in lite/package-lock.json if needed, and return the path of `node`."""
    node, npm = find_node()
    stamp = LITE / "node_modules" / ".package-lock.json"
    if not stamp.is_file() or stamp.stat().st_mtime < (LITE / "package-lock.json").stat().st_mtime:
        env = {**os.environ, "PATH": f"{Path(node).parent}{os.pathsep}{os.environ.get('PATH', '')}"}
        _run([*npm, "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"], LITE, env)
    return node


def packages() -> list[Wheel]:
    """Return the wheels that the kernel loads at startup, beginning with the course."""
    extension = Path(sys.prefix, "share", "jupyter", "labextensions", KERNEL, "static", "pypi")
    kernel = [read_wheel(path) for name in ("ipykernel", "pyodide_kernel") for path in extension.glob(f"{name}-*.whl")]
    shims = LITE / "shims"
    package = wheel_from_files("k8scourse", __version__, course())
    package.files[f"k8scourse/{BUILD_FILE}"] = build_id().encode()
    for name, content in package.files.items():
        if name.endswith(".css") and name.startswith(("k8scourse/views/", "k8scourse/grading/")):
            package.files[name] = minify(content.decode()).encode()
    return [
        package,
        wheel_from_files("piplite", "1", package_files(shims / "piplite")),
        wheel_from_files("page-shell", "1", package_files(shims / "page_shell")),
        re2(),
        *kernel,
        *(wheel_from_files(name, "0", {}) for name in STUBBED_PACKAGES),
        *installed_wheels(),
    ]


def add_python(folder: Path, library: Wheel, wheels: Sequence[Wheel]) -> None:
    """Write Pyodide, its standard library and *wheels* to *folder*."""
    folder.mkdir(parents=True)
    for name in RUNTIME:
        shutil.copyfile(LITE / "node_modules" / "pyodide" / name, folder / name)
    shutil.copyfile(LITE / LOADER, folder / LOADER)
    write_archive([library], folder / LIBRARY)
    write_wheels(wheels, folder / "pyodide-lock.json", "packages")


def course() -> dict[str, Path]:
    """Return the package and course files, keyed by installed path."""
    # Only notebooks show the figures, and the site serves each one when it is needed.
    content = {name: path for name, path in course_files(ROOT).items() if not path.is_relative_to(FIGURES)}
    return package_files(ROOT / "k8scourse") | content


def re2() -> Wheel:
    """Return a wheel with the RE2 shim and its JavaScript library."""
    files = {"re2/re2js.js": RE2JS / "build" / "index.umd.js", "re2/LICENSE": RE2JS / "LICENSE"}
    return wheel_from_files("re2", "1", package_files(LITE / "shims" / "re2") | files)


def build_jupyterlite(folder: Path, work: Path, target: Path, names: Sequence[str]) -> None:
    """Build JupyterLite with the contents of *work* and a kernel that preloads the packages *names*."""
    settings = {
        "pyodideUrl": f"./{PYODIDE}/{LOADER}",
        "disablePyPIFallback": True,
        "loadPyodideOptions": {"packages": list(names), "env": {"HOME": "/home/pyodide", "IPYTHONDIR": IPYTHON}},
    }
    page = {
        "appName": "k8scourse",
        "exposeAppInBrowser": True,
        "litePluginSettings": {f"{KERNEL}:kernel": settings},
        # The course's extension follows the page's address.
        "disabledExtensions": ["@jupyterlite/application-extension:opener"],
        # The landing page and the documentation follow the system's theme too.
        "settingsOverrides": {"@jupyterlab/apputils-extension:themes": {"adaptive-theme": True}},
    }
    _write(folder / "jupyter-lite.json", {"jupyter-lite-schema-version": 0, "jupyter-config-data": page})
    # The record of copied files is a hidden file.
    _write(folder / "jupyter_lite_config.json", {"ContentsManager": {"allow_hidden": True}})
    options = [f"--lite-dir={folder}", f"--output-dir={target}", f"--contents={work}", "--apps=lab"]
    flags = ["--no-sourcemaps", "--no-unused-shared-packages"]
    _run([sys.executable, "-m", "jupyterlite_core", "build", *options, *flags], folder)


def _write(path: Path, content: object) -> None:
    path.write_text(json.dumps(content, indent=1) + "\n", encoding="utf-8")


def _run(command: Sequence[str], cwd: Path, env: dict[str, str] | None = None) -> None:
    """Run *command*. Raises SiteError."""
    done = subprocess.run(command, cwd=cwd, env=env, capture_output=True, text=True, check=False)
    if done.returncode:
        last = (done.stderr.strip() or done.stdout.strip() or "no output").splitlines()[-1]
        raise SiteError(f"the site cannot be built, {Path(command[0]).name} failed with {last!r}")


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
