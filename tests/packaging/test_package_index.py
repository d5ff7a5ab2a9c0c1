"""What the release workflow would publish, installed by name from an index on loopback."""

import os
import subprocess
import sys
import zipfile
from email import message_from_bytes
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from urllib.request import urlopen

import pytest
from bs4 import BeautifulSoup
from markdown_it import MarkdownIt
from uv import find_uv_bin

import start
from k8scourse import __version__
from tests.support.documents import ROOT
from tests.support.reader import Reader
from tools.build.project_page import project_metadata

pytestmark = pytest.mark.timeout(900)

RELEASE = {"K8SCOURSE_REPOSITORY": "owner/course", "K8SCOURSE_TAG": "v1.2.3"}
PAGES = "https://github.com/owner/course/blob/v1.2.3/"
PICTURES = "https://raw.githubusercontent.com/owner/course/v1.2.3/"


def test_every_link_and_picture_on_the_page_leads_to_a_file_of_the_tag():
    metadata = project_metadata((ROOT / "README.md").read_text("utf-8"), RELEASE)
    page = BeautifulSoup(MarkdownIt().enable("table").render(metadata["readme"]["text"]), "html.parser")
    links = [tag["href"] for tag in page.select("[href]")]
    links += [metadata["urls"]["Documentation"], metadata["urls"]["Changelog"]]
    pictures = [tag.get("src") or tag["srcset"] for tag in page.select("[src], [srcset]")]
    assert len(links) > 40 and len(pictures) > 10
    for prefix, addresses in ((PAGES, links), (PICTURES, pictures)):
        for address in addresses:
            assert address.startswith(prefix) and (ROOT / address.removeprefix(prefix).partition("#")[0]).is_file()


def test_other_builds_leave_the_readme_alone():
    metadata = project_metadata("[a](docs/a.md)", {"GITHUB_REPOSITORY": "someone/else"})
    assert (metadata["readme"]["text"], metadata["urls"]) == ("[a](docs/a.md)", {})


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    """The folder with the sdist, and with the wheel that was built from it."""
    folder = tmp_path_factory.mktemp("index") / "k8scourse"
    command = [sys.executable, "-m", "uv", "build", "--build-constraint", start.LOCK, "--out-dir", folder]
    subprocess.run(command, cwd=ROOT, env={**os.environ, **RELEASE}, check=True)
    return folder


@pytest.fixture
def index(files):
    """A folder's listing is a page of the simple repository API."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=files.parent)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


@pytest.mark.long
def test_the_wheel_has_the_page_of_the_sdist(files):
    assert (files / f"k8scourse-{__version__}.tar.gz").is_file()
    with zipfile.ZipFile(files / f"k8scourse-{__version__}-py3-none-any.whl") as wheel:
        metadata = message_from_bytes(wheel.read(f"k8scourse-{__version__}.dist-info/METADATA"))
    assert "Source, https://github.com/owner/course" in metadata.get_all("Project-URL")
    assert f"]({PAGES}docs/first-exercise.md)" in metadata.get_payload()


@pytest.mark.long
def test_the_name_alone_opens_the_course_validates_an_exercise_and_grades_a_class(index, tmp_path):
    reader = Reader(tmp_path, tmp_path / "home")
    # uv takes a package from the first index that has its name, and never from a later one.
    uvx = f"{Path(find_uv_bin()).with_name('uvx')} --no-build --index {index} --python python3"
    with reader.serving(f"{uvx} k8scourse lab") as address, urlopen(address) as response:
        assert b"k8scourse" in response.read()
    assert (tmp_path / "work/notebooks/00-start.ipynb").is_file()

    reader.run(f"{uvx} k8scourse course init demo --demo\ncd demo")
    assert "18 of 18" in reader.run(f"{uvx} k8scourse course grade homework")
    reader.run(f"{uvx} k8scourse task build exercises/deployments/scale-out")
    assert " passed" in reader.run(f"{uvx} --from k8scourse pytest --nbval -n auto exercises/deployments")
