"""`k8scourse shell`."""

import shlex
import sys

import pytest

from k8scourse import Cluster
from k8scourse.cli.main import main
from k8scourse.cli.shell import interact
from tests.support.exports import as_file, exported, load


def test_script_uses_the_current_directory(tmp_path, monkeypatch):
    (tmp_path / "project").mkdir()
    monkeypatch.chdir(tmp_path / "project")
    assert main(["shell", "--nodes=1", "-c", "k get nodes -o name | tee nodes ../nodes; exit 3"]) == 3
    assert (tmp_path / "project/nodes").read_text() == "node/n1\n"
    assert not (tmp_path / "nodes").exists()


def test_editor_comes_from_the_host_environment(monkeypatch, capsys):
    monkeypatch.setenv(
        "KUBE_EDITOR", shlex.join([sys.executable, "-c", "import sys; open(sys.argv[1], 'a').write('b')"])
    )
    lines = iter(["export KUBE_EDITOR=false; echo a > f; vi f; cat f", "exit 4"])
    assert interact(Cluster.from_config({}).terminal(), lambda prompt: next(lines)) == 4
    assert capsys.readouterr().out == "a\nb\n"


def test_an_export_is_loaded_and_its_summary_stays_out_of_a_scripts_output(tmp_path, capsys):
    (tmp_path / "cluster.json").write_bytes(as_file(exported()))
    script = "kubectl get statefulsets -n shop -o name"
    assert main(["shell", "--export", str(tmp_path / "cluster.json"), "-c", script]) == 0
    output = capsys.readouterr()
    assert output.out == "statefulset.apps/db\n"
    assert load(exported()).view.config.copy.headline in output.err


@pytest.mark.parametrize("command", ["shell", "serve"])
@pytest.mark.parametrize(("options", "named"), [([], "missing.yaml"), (["--nodes", "2"], "--nodes")])
def test_an_unusable_export_gets_one_line(command, options, named, capsys):
    assert main([command, "--export", "missing.yaml", *options]) == 2
    [line] = capsys.readouterr().err.splitlines()
    assert named in line


def test_the_status_does_not_repeat_the_summary_and_recommends_an_option_that_the_usage_lists(tmp_path, capsys):
    (tmp_path / "cluster.json").write_bytes(as_file(exported()))
    main(["shell", "--export", str(tmp_path / "cluster.json"), "-c", "course status; course"])
    output = capsys.readouterr()
    assert (output.out + output.err).count("Copy of ") == 1
    assert "course status --verbose" in output.out
    assert "[--verbose]" in output.err.partition("course status [")[2].partition("course what-if")[0]


def test_the_sample_loads_by_name_in_any_folder_unless_a_file_has_that_name(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    command = ["shell", "--export", "print-lab", "-c", "kubectl get statefulsets -A -o name"]
    assert main(command) == 0
    assert capsys.readouterr().out == "statefulset.apps/archive\n"
    (tmp_path / "print-lab").write_bytes(as_file(exported()))
    assert main(command) == 0
    assert capsys.readouterr().out == "statefulset.apps/db\n"
