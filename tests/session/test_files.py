"""Which files the editor shows, and what they were at the start."""

from k8scourse import MemoryWorkspace
from k8scourse.session.files import MAX_TEXT_SIZE, TrackedFiles


def test_the_given_files_come_first_and_then_the_changed_texts_that_fit_the_editor():
    workspace = MemoryWorkspace({"given": "text", "untouched": "", "deleted": ""})
    files = TrackedFiles(workspace, ["missing", "given"])
    with files.tracking():
        workspace.write_text("fits", "x" * MAX_TEXT_SIZE)
        workspace.write_text("too large", "x" * (MAX_TEXT_SIZE + 1))
        workspace.write_bytes("binary", b"\xff")
        workspace.makedirs("folder")
        workspace.remove("deleted")
    workspace.write_text("from a cell", "")
    lengths = [(path, len(text)) for path, text in files.texts().items()]
    assert lengths == [("missing", 0), ("given", 4), ("fits", MAX_TEXT_SIZE)]


def test_restoring_returns_to_the_first_version_and_spares_what_others_have_added():
    workspace = MemoryWorkspace({"edited": "first", "untouched": "same"})
    files = TrackedFiles(workspace)
    with files.tracking():
        for text in ("second", "third"):
            workspace.write_text("edited", text)
        for folder in ("own/inner", "shared"):
            workspace.makedirs(folder)
            workspace.write_text(f"{folder}/new", "")
    workspace.write_text("shared/theirs", "")
    assert [files.original(path) for path in ("edited", "untouched", "shared/new")] == ["first", "same", None]
    files.restore()
    assert workspace.read_text("edited") == "first"
    assert (workspace.kind("own"), workspace.listdir("shared")) == (None, ["theirs"])
    assert files.texts() == {}
