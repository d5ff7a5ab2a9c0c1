"""Download, Restore and Reset while the learner moves between lessons, in JupyterLab and on the static site."""

import zipfile
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.course.sandbox.saved_sandbox import open_sandbox
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.own_files import OWN_FOLDER
from tools.browser.course_menu import menu_command
from tools.browser.lab import TOKEN

pytestmark = [pytest.mark.long, pytest.mark.xdist_group("site")]
LESSON = "notebooks/01-core-concepts/01-first-application.ipynb"
HOLD_TRANSFERS = """() => {
    window.isHeld = false;
    const { kernel } = [...jupyterapp.shell.widgets("main")].find((one) => one.context).sessionContext.session;
    const send = kernel.sendShellMessage.bind(kernel);
    kernel.sendShellMessage = (message, ...rest) =>
        message.content.data?.kind === "transfer" ? (window.isHeld = true) : send(message, ...rest);
}"""
FORBID_EXTRA_KERNELS = """() => {
    const { sessions } = jupyterapp.serviceManager;
    const start = sessions.startNew.bind(sessions);
    sessions.startNew = (model, options) =>
        model.type === "console" ? Promise.reject(Error("a second Python")) : start(model, options);
}"""


@pytest.fixture(params=["lab", "site"])
def address(request: pytest.FixtureRequest) -> str:
    if request.param == "site":
        return f"{request.getfixturevalue('site').first_visit('transfers')}lab/index.html?path={LESSON}"
    return f"{request.getfixturevalue('course_lab').url}/lab/tree/{LESSON}?token={TOKEN}"


def choose(page: Page, name: str) -> None:
    menu_command(page, name).first.click()


def confirm(page: Page, text: str, button: str = "Ok") -> None:
    dialog = page.get_by_role("dialog").filter(has_text=text)
    dialog.get_by_role("button", name=button, exact=True).click()
    expect(dialog).to_be_hidden()


def leave_during_transfer(page: Page) -> None:
    page.wait_for_function("window.isHeld")
    page.locator(".k8s-ending .k8s-shell-primary").dispatch_event("click")


def test_transfers_outlive_their_lessons_without_a_second_python(page: Page, address: str, tmp_path: Path) -> None:
    open_sandbox(tmp_path / "work").run("kubectl create configmap elsewhere")
    own_files = {"web.yaml": "# café", "helper.py": "print(1)"}
    for name, text in own_files.items():
        (tmp_path / "work" / name).write_text(text, "utf-8")
    (tmp_path / "work.zip").write_bytes(pack_work(tmp_path / "work")[0])
    terminal = page.locator(".k8s-dock:visible .xterm-rows")
    page.goto(address)
    expect(page.locator(".k8s-dock")).to_be_visible()
    page.evaluate(FORBID_EXTRA_KERNELS)
    choose(page, "Report a problem")
    confirm(page, "The file is complete", "Close")

    page.evaluate(HOLD_TRANSFERS)
    with page.expect_file_chooser() as chooser:
        choose(page, "Restore my work")
    chooser.value.set_files(tmp_path / "work.zip")
    leave_during_transfer(page)
    confirm(page, "Your work is restored")

    expect(terminal).to_contain_text("$")
    page.evaluate(HOLD_TRANSFERS)
    choose(page, "Reset this lesson")
    confirm(page, "Reset this lesson?", "Reset")
    with page.expect_download() as download:
        choose(page, "Download my work")
        leave_during_transfer(page)
        confirm(page, "reset it again", "Close")
    with zipfile.ZipFile(download.value.path()) as archive:
        assert {name: archive.read(OWN_FOLDER + name).decode() for name in own_files} == own_files
        assert any(b"configmap elsewhere" in archive.read(name) for name in archive.namelist())
    expect(page.get_by_role("dialog")).to_have_count(0)
