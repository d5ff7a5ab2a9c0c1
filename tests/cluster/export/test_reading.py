"""An export is read in every form that kubectl prints. It is confidential, and it may be hostile."""

import base64
import io
import json
import zipfile
from pathlib import Path

import pytest
import yaml

from k8scourse import Cluster, ExportError
from k8scourse.cluster.export.reading import ignore_progress, read_export
from k8scourse.host import export_files
from tests.support.exports import KINDS, as_file, exported, load, original, pick


def pod_names(*paths: Path) -> list[str]:
    cluster = Cluster.from_export(*paths, progress=ignore_progress)
    return sorted(pod["metadata"]["name"] for pod in cluster.list("pods", namespace="shop"))


def dump_lists() -> dict[str, str]:
    """Return the files of `kubectl cluster-info dump`, whose items have no kind."""
    files = {}
    for path, kind in (("nodes", "Node"), ("shop/pods", "Pod"), ("shop/replicasets", "ReplicaSet")):
        items = exported(kinds=kind, scope="-n shop")
        bare = [{key: value for key, value in item.items() if key not in ("kind", "apiVersion")} for item in items]
        listing = {"kind": f"{kind}List", "apiVersion": items[0]["apiVersion"], "items": bare}
        files[f"{path}.json"] = json.dumps(listing, indent=4)
    files["shop/services.json"] = json.dumps({"kind": "ServiceList", "apiVersion": "v1", "items": None}, indent=4)
    return files


@pytest.fixture(scope="module")
def names() -> list[str]:
    return sorted(pod["metadata"]["name"] for pod in exported(kinds="pods", scope="-n shop"))


@pytest.fixture(scope="module")
def text() -> str:
    return original().kubectl("get nodes,all -n shop -o yaml").stdout


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_yaml_from_any_shell_is_read(tmp_path: Path, names: list[str], text: str, encoding: str) -> None:
    (tmp_path / "cluster.yaml").write_bytes(text.replace("\n", "\r\n").encode(encoding))
    assert pod_names(tmp_path / "cluster.yaml") == names


def test_several_files_may_overlap(tmp_path: Path, names: list[str], text: str) -> None:
    (tmp_path / "all.yaml").write_text(text)
    (tmp_path / "pods.json").write_bytes(as_file(exported(kinds="pods")))
    assert pod_names(tmp_path / "all.yaml", tmp_path / "pods.json") == names


def test_an_appended_export_does_not_silently_replace_the_first(text: str) -> None:
    with pytest.raises(ExportError, match=rf"^a:{len(text.splitlines()) + 2}: "):
        read_export([("a", (text + text).encode())])
    assert len(read_export([("a", f"{text}---\n{text}".encode())]).items) == 2 * len(yaml.safe_load(text)["items"])


def test_kubectls_messages_in_the_file_are_skipped(tmp_path: Path, names: list[str], text: str) -> None:
    error = 'Error from server (Forbidden): roles is forbidden: User "ann" cannot list resource "roles"'
    (tmp_path / "cluster.yaml").write_text(f"Warning: v1 Endpoints is deprecated\n{text}{error}\n")
    assert pod_names(tmp_path / "cluster.yaml") == names


def test_a_dump_is_read_from_its_folder_from_an_archive_and_from_standard_output(tmp_path: Path, names) -> None:
    files = dump_lists()
    marker = "logs for container a of pod shop/a ===="
    log = f'==== START {marker}\n{{"level": \n==== END {marker}'
    (tmp_path / "dump.txt").write_text(f"\n{log}\n".join(files.values()) + "\nCluster info dumped to standard output\n")
    with zipfile.ZipFile(tmp_path / "dump.zip", "w") as archive:
        for name, content in {**files, "shop/a/logs.txt": log}.items():
            archive.writestr(name, content)
        archive.extractall(tmp_path / "dump")
    assert [pod_names(tmp_path / name) for name in ("dump", "dump.zip", "dump.txt")] == [names] * 3


def test_an_empty_typed_list_shows_that_its_kind_was_exported() -> None:
    export = read_export((name, content.encode()) for name, content in dump_lists().items())
    again = read_export([("saved.json", export.to_json())])
    assert ("v1", "ServiceList") in export.lists == again.lists
    assert [item.value for item in again.items] == [item.value for item in export.items]


def test_anchors_may_cross_items() -> None:
    labels = {"team": "a"}
    items = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}} for name in "ab"]
    content = yaml.safe_dump({"apiVersion": "v1", "items": items, "kind": "List"})
    assert "*id001" in content
    assert [item.value for item in read_export([("a.yaml", content.encode())]).items] == items


def test_no_form_of_a_secrets_value_is_kept() -> None:
    items = exported(kinds=f"{KINDS},secrets")
    secret = pick(items, "Secret", "login")
    secret["metadata"]["annotations"]["deployer.example/original"] = "password: hunter2"
    manifest = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "stringData": {"password": "hunter2"}}
    pick(items, "Service", "web")["metadata"]["annotations"]["installer.example/objects"] = json.dumps([manifest])
    items.append({"apiVersion": "a.example/v1", "kind": "Template", "metadata": {"name": "a"}, "objects": [manifest]})
    items.append({"apiVersion": "v1", "kind": "Config", "users": [{"user": {"token": "hunter2"}}]})
    text = yaml.safe_dump(manifest)
    metadata = {"name": "a", "annotations": {"applied": json.dumps({"spec": {"values": text}})}}
    items.append({"apiVersion": "a.example/v1", "kind": "Job", "metadata": metadata, "spec": {"values": text}})
    config_map = {"apiVersion": "v1", "kind": "ConfigMap"}
    items.append({**config_map, "metadata": {"name": "addons"}, "data": {"login.yaml": text}})
    items.append(
        {**config_map, "metadata": {"name": "v1", "labels": {"owner": "helm"}}, "data": {"release": "hunter2"}}
    )
    stored = read_export([("a.json", as_file(items))]).to_json().decode()
    cluster = load(items)
    history = repr([change.record for change in cluster.view.store.changes(cluster.view.store.oldest)])
    for content in (stored, history):
        assert "hunter2" not in content
        assert base64.b64encode(b"hunter2").decode() not in content
    assert cluster.get("secret", "login", namespace="shop")["data"].keys() == {"password"}


@pytest.mark.parametrize("layout", ["|\n      logging:\n        mask: ****\n", '"logging:\n      mask: ****\n      a"'])
def test_stars_in_a_text_stay_and_stars_in_place_of_a_value_are_read(layout: str) -> None:
    valid = f"kind: ConfigMap\nmetadata: {{name: a}}\ndata:\n    app.yaml: {layout}\n"
    [item] = read_export([("a", f"{valid}    redacted: ***HIDDEN***\n".encode())]).items
    assert item.value["data"] == {**yaml.safe_load(valid)["data"], "redacted": "***HIDDEN***"}


def test_an_archive_whose_size_cannot_be_limited_is_refused(text: str) -> None:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_LZMA) as archive:
        archive.writestr("a.yaml", text)
    with pytest.raises(ExportError, match=r"^a\.zip: .*Unpack it"):
        read_export([("a.zip", packed.getvalue())])


def test_masking_starts_no_rollout() -> None:
    real = original()
    for workload in ("deployment/web", "statefulset/db", "daemonset/agent"):
        real.kubectl(f"set env -n shop {workload} API_TOKEN=madeup-17 DB=postgres://app:madeup-18@db/shop", check=True)
    real.run("5m")
    items = exported(real, f"{KINDS},controllerrevisions")
    cluster = load(items)
    cluster.run("5m")
    pods = cluster.list("pods", namespace="shop")
    assert {pod["metadata"]["uid"] for pod in pods} == {
        pod["metadata"]["uid"] for pod in real.list("pods", namespace="shop")
    }
    assert "madeup" not in repr(pods)
    assert "postgres://app:masked-2@db/shop" in repr(pods)


_BOMB = "a: &a [x,x,x,x,x,x,x,x,x]\n" + "".join(
    f"{new}: &{new} [{','.join([f'*{old}'] * 9)}]\n" for old, new in zip("abcdefgh", "bcdefghi", strict=True)
)


@pytest.mark.parametrize(
    ("content", "place"),
    [
        (b"", "a:"),
        (b"NAME   READY\nweb    1/1\n", "a:"),
        (b"apiVersion: v1\nkind: Config\nclusters: []\n", "a:"),
        (b"apiVersion: v1\nitems:\n- kind: Pod\n  metadata: {name: a}\n- kind: Pod\n  meta: x\n", "a:5:"),
        (b'{\n"items": [\n{"kind": "Po', "a:3:"),
        (b"kind: List\nitems:\n- a: b\n   c: d\n", "a:4:"),
        (b"kind: List\nitems: 3\n", "a:1:"),
        (b"kind: Pod\n\xff\xfe\xfd", "a:2:"),
        (b"PK\x03\x04 broken", "a:"),
        pytest.param(_BOMB.encode(), "a:", id="aliases"),
        pytest.param(b"[" * 100_000, "a:1:", id="deep-yaml"),
        pytest.param(b'{"a":' * 100_000, "a:", id="deep-json"),
    ],
)
def test_a_bad_file_gets_one_error_with_its_place(content: bytes, place: str) -> None:
    with pytest.raises(ExportError) as raised:
        read_export([("a", content)])
    assert str(raised.value).startswith(place)
    assert "\n" not in str(raised.value)


@pytest.mark.parametrize("value", [b"!!int hunter2", b"*hunter2"])
def test_an_error_does_not_quote_a_value(value: bytes) -> None:
    with pytest.raises(ExportError) as raised:
        read_export([("a", b"kind: Secret\ndata:\n  password: " + value)])
    assert "hunter2" not in str(raised.value)


def test_a_file_that_is_cut_off_anywhere_is_refused(text: str) -> None:
    for end in range(len(text) // 20, text.rindex("kind: List"), len(text) // 20):
        with pytest.raises(ExportError, match=r"^a:\d+: "):
            read_export([("a", text[:end].encode())])


def test_the_size_is_limited_also_inside_an_archive(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(export_files, "MAX_BYTES", 10_000)
    (tmp_path / "large.yaml").write_text("#" * 10_001)
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.write(tmp_path / "large.yaml", "large.yaml")
    with pytest.raises(ExportError, match=r"large\.yaml: .* at most"):
        Cluster.from_export(tmp_path / "large.yaml")
    with pytest.raises(ExportError, match=r"a\.zip/large\.yaml: .* at most"):
        read_export([("a.zip", packed.getvalue())])


def test_the_summary_is_printed_unless_the_caller_shows_progress(tmp_path: Path, text: str, capsys) -> None:
    (tmp_path / "cluster.yaml").write_text(text)
    steps = []
    copy = Cluster.from_export(tmp_path / "cluster.yaml", progress=lambda *step: steps.append(step)).view.config.copy
    assert not capsys.readouterr().out
    assert len(dict(steps)) == 4
    assert all(0 <= done <= 1 for _, done in steps)
    Cluster.from_export(tmp_path / "cluster.yaml")
    assert copy is not None
    assert capsys.readouterr().out == f"{copy.summary()}\n"


@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_LZMA])
def test_a_damaged_archive_is_refused(tmp_path: Path, text: str, method: int) -> None:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", method) as archive:
        archive.writestr("cluster.yaml", text)
    packed.getbuffer()[60:90] = b"\xff" * 30
    (tmp_path / "a.zip").write_bytes(packed.getvalue())
    with pytest.raises(ExportError, match=r"a\.zip: The archive is damaged"):
        Cluster.from_export(tmp_path / "a.zip")
