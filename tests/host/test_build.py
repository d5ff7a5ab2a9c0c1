"""The digest of the package's source."""

from pathlib import Path

from k8scourse.host.build import source_digest


def test_only_a_change_to_the_source_changes_the_digest(tmp_path: Path) -> None:
    (tmp_path / "kube" / "__pycache__").mkdir(parents=True)
    module = tmp_path / "kube" / "kubelet.py"
    module.write_bytes(b"PERIOD = 60\n")
    original = source_digest(tmp_path)
    module.write_bytes(b"PERIOD = 60\r\n")
    (tmp_path / "kube" / "__pycache__" / "kubelet.pyc").write_bytes(b"compiled")
    assert source_digest(tmp_path) == original
    module.write_bytes(b"PERIOD = 90\n")
    assert source_digest(tmp_path) != original
