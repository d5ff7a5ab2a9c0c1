import codecs
from pathlib import Path

import pytest

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.grading.classroom.csv_tables import read_table
from k8scourse.grading.reports.exports import write_csv
from k8scourse.host.encoding import EncodingError, decode_file

MANIFEST = "\ufeffapiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: a}\r\ndata: {drink: café}\r\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-le", "utf-16-be"])
@pytest.mark.parametrize(
    "command", ["kubectl apply -f a.yaml", "kubectl create -f .", "cat a.yaml | kubectl apply -f -"]
)
def test_kubectl_follows_a_byte_order_mark(encoding: str, command: str) -> None:
    workspace = MemoryWorkspace()
    workspace.write_bytes("a.yaml", MANIFEST.encode(encoding))
    cluster = Cluster(workspace=workspace)
    assert "configmap/a created" in str(cluster.shell(command))
    assert "drink: café" in str(cluster.shell("kubectl get configmap a -o yaml"))


@pytest.mark.parametrize(("name", "is_marked"), [("Zoë 李", True), ("Ada", False)])
def test_a_grade_table_tells_excel_its_encoding_if_that_matters(tmp_path: Path, name: str, is_marked: bool) -> None:
    path = tmp_path / "grades.csv"
    write_csv(path, ["name", "earned", "points"], [[name, None, 3]])
    table = read_table(path)
    assert path.read_bytes().startswith(codecs.BOM_UTF8) == is_marked
    assert (table.column("name"), table.rows[0].cells) == (0, (name, "", "3"))


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
def test_a_file_has_the_same_text_however_it_was_saved(encoding: str, newline: str) -> None:
    assert decode_file(f"a{newline}Zoë 李{newline}".encode(encoding), "a.txt") == "a\nZoë 李\n"


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ("a\r\nZoë\r\n".encode("cp1252"), "a.txt:2: is not valid UTF-8; save it with the encoding UTF-8"),
        ("a\nb\nc".encode("utf-16")[:-1], "a.txt:3: is not valid UTF-16; save"),
        ("a\nb".encode("utf-16-le"), "a.txt:1: has null bytes"),
        ("a\nb".encode("utf-32"), "a.txt:1: has null bytes"),
    ],
)
def test_an_ambiguous_file_is_refused_with_its_line_and_the_cause(content: bytes, message: str) -> None:
    with pytest.raises(EncodingError, match=message):
        decode_file(content, "a.txt")


def test_kubectl_names_the_remedy_for_a_legacy_encoding() -> None:
    workspace = MemoryWorkspace()
    workspace.write_bytes("a.yaml", MANIFEST[1:].encode("cp1252"))
    assert "save the file with the encoding UTF-8" in str(Cluster(workspace=workspace).shell("kubectl apply -f a.yaml"))
