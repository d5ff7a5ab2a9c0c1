"""Adding files through the Sandbox page."""

from base64 import b64encode

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.session.event_sourcing import Sandbox
from k8scourse.widgets.panels import PANELS
from k8scourse.widgets.sandbox_workbench import SandboxWorkbench
from tests.support.widgets.workbench import View


def test_uploads_are_decoded_and_one_that_the_browser_did_not_read_is_skipped():
    view = View(SandboxWorkbench(Sandbox(Cluster(nodes=1, workspace=MemoryWorkspace()))))
    assert PANELS.keys() - view.state["panels"]["titles"] == {"Raft", "Shop", "Visitors"}
    small = {"path": "notes.txt", "size": 5, "content": b64encode(b"hello").decode()}
    large = {"path": "large.txt", "size": view.state["upload_limits"]["file_bytes"] + 1, "content": None}
    view.send("add_files", files=[small, large])
    assert [(file["path"], file["text"]) for file in view.state["files"]] == [("notes.txt", "hello")]
