"""One JupyterLab, one Chromium and one open notebook for all browser tests of a process."""

import os
import shutil
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from k8scourse.course.launcher.lab import sync_work_folder
from tools.browser.chromium import BrowserNotFoundError, find_browser
from tools.browser.lab import TIMEOUT_MS, TOKEN, Lab, notebook_of, running_browser, running_course, running_lab
from tools.browser.static_site import Site, served_site
from tools.build.static_site import build

V8_OPTIONS = "--js-flags=--max-opt=1 --min-semi-space-size=32 --initial-old-space-size=256 --single-threaded-gc"
"""A test's page closes before optimizing its scripts or collecting its garbage would pay off."""

expect.set_options(timeout=TIMEOUT_MS)

# The same engine without a browser's own interface needs a quarter less CPU time.
os.environ.setdefault("CHROMIUM", shutil.which("chromium-headless-shell") or "")


def pytest_itemcollected(item: pytest.Item) -> None:
    item.add_marker(pytest.mark.slow)
    # Whichever test comes first has to start JupyterLab or build the site.
    if not item.get_closest_marker("timeout"):
        item.add_marker(pytest.mark.timeout(900))


@pytest.fixture(scope="session", autouse=True)
def require_browser() -> None:
    try:
        find_browser()
    except BrowserNotFoundError as error:
        if os.environ.get("CI"):
            pytest.fail(str(error), pytrace=False)
        pytest.skip(str(error))


@pytest.fixture(scope="session", autouse=True)
def skip_unused_searches() -> Iterator[None]:
    """Keep the server from searching for language servers, export formats and extensions to rebuild."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("JUPYTER_CONFIG_PATH", str(Path(__file__).parent / "jupyter"))
        yield


@pytest.fixture(scope="session")
def course_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with running_course(tmp_path_factory.mktemp("course")) as server:
        yield server


@pytest.fixture
def course_lab(course_server: Lab, page: Page) -> Lab:
    """The course as a new learner finds it. Only the server's process and the browser's cache are shared."""
    sessions = f"{course_server.url}/api/sessions"
    for session in page.request.get(f"{sessions}?token={TOKEN}").json():
        page.request.delete(f"{sessions}/{session['id']}?token={TOKEN}")
    storage = {"origin": course_server.url, "storageTypes": "local_storage,indexeddb"}
    page.context.new_cdp_session(page).send("Storage.clearDataForOrigin", storage)
    settings_and_workspaces = course_server.work.parent.glob(".jupyter/lab/*/*")
    for path in [*course_server.work.iterdir(), *settings_and_workspaces]:
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()
    sync_work_folder(course_server.work)
    return course_server


@pytest.fixture(scope="session")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with running_lab(tmp_path_factory.mktemp("lab")) as server:
        yield server


@pytest.fixture(scope="session")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """The course's static site, built once for all tests; K8SCOURSE_SITE names one that is there already."""
    folder = Path(os.environ.get("K8SCOURSE_SITE") or tmp_path_factory.mktemp("site") / "lite")
    if not folder.is_dir():
        build(folder)
    with served_site(folder) as site:
        yield site


@pytest.fixture(scope="session")
def browser(tmp_path_factory: pytest.TempPathFactory) -> Iterator[BrowserContext]:
    folder: Path = tmp_path_factory.mktemp("browser")
    with running_browser(folder, options=[V8_OPTIONS]) as context:
        yield context


@pytest.fixture
def page(browser: BrowserContext) -> Iterator[Page]:
    """A new page with reduced motion, since moving requests take a third of a core. `run_notebook` has full motion."""
    page = browser.new_page()
    page.emulate_media(reduced_motion="reduce")
    yield page
    page.close()


@pytest.fixture(scope="session")
def desk() -> list[Page]:
    """The page with the notebook that tests use one after another; empty before the first, and after a failure."""
    return []


@pytest.fixture
def run_notebook(
    lab: Lab, browser: BrowserContext, desk: list[Page], request: pytest.FixtureRequest
) -> Iterator[Callable[[Sequence[str] | Mapping[str, Any]], Page]]:
    """A function that runs *cells*, or a whole notebook, in the one that is open in JupyterLab, and gives the page.

    The kernel is that of the tests before, with empty hands: who needs a new one opens a notebook with *lab*.
    """
    failed = request.session.testsfailed

    def run(cells: Sequence[str] | Mapping[str, Any]) -> Page:
        if not desk:
            desk.append(browser.new_page())
            name = f"desk-{request.session.items.index(request.node)}.ipynb"  # A new name gets a new kernel.
            lab.write_notebook(name, [])
            lab.open(desk[0], name)
        lab.replace(desk[0], cells if isinstance(cells, Mapping) else notebook_of(cells))
        lab.run_all(desk[0])
        return desk[0]

    yield run
    # An unfinished task stays open beside the notebook, even if its cells are replaced.
    if desk and (request.session.testsfailed > failed or desk[0].locator(".k8s-card-goals").count()):
        desk.pop().close()
