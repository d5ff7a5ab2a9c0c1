"""`helm template`, compared with real Helm and attacked with hostile templates."""

from pathlib import Path

import pytest
import yaml

from k8scourse import Cluster, HostWorkspace, MemoryWorkspace, Output
from k8scourse.kube.helm.chart import MAX_FILES, package_files
from k8scourse.kube.machinery import go_template
from tests.support.kube.helm import RealHelm

CASES = yaml.safe_load((Path(__file__).parent / "cases.yaml").read_text())
FLAGS = (
    r"--set=count=2000000,nested.new=a\,b,nested.removed=null,list={a,1},items[1].a=01",
    "--set-string=tag=1",
    "--values=more.yaml",
)
EVERYTHING = (
    "ingress.enabled=true,ingress.className=a,httpRoute.enabled=true,autoscaling.enabled=true,podLabels.a=b,"
    "resources.limits.cpu=1,nameOverride=n1,auth.enabled=true,auth.password=a,persistence.enabled=true"
)


def chart(text: str) -> dict[str, str]:
    return {
        "c/Chart.yaml": "{apiVersion: v2, name: c, version: 0.1.0}",
        "c/values.yaml": "{big: 1000000, count: 1, empty: null, nested: {kept: 1, removed: 2}}",
        "c/files/a.txt": "hi",
        "c/templates/a.yaml": f"a: |-\n  {text}\n",
        "more.yaml": "{count: 5, text: 'yes'}",
        "secret": "not in the chart",
    }


def simulated(text: str) -> Output:
    cluster = Cluster(nodes=1, workspace=MemoryWorkspace(chart(text)))
    return cluster.shell("helm template r c " + " ".join(f"'{flag}'" for flag in FLAGS))


def write(folder: Path, files: dict[str, str] | dict[str, bytes]) -> None:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content.encode() if isinstance(content, str) else content)


def result(manifest: str) -> str:
    return yaml.safe_load(manifest)["a"].strip()


@pytest.mark.parametrize("text", CASES["results"])
def test_a_template_renders_as_in_helm(text: str) -> None:
    assert result(simulated(text).stdout) == CASES["results"][text]


@pytest.mark.parametrize("text", CASES["errors"])
def test_a_template_fails_as_in_helm(text: str) -> None:
    assert CASES["errors"][text] in simulated(text).stderr


@pytest.mark.slow
def test_real_helm_agrees_with_the_cases(tmp_path: Path, real_helm: RealHelm) -> None:
    write(tmp_path, chart(" / ".join(CASES["results"])))
    expected = " / ".join(CASES["results"].values())
    assert result(real_helm("template", "r", "c", *FLAGS).stdout).split() == expected.split()
    for text, message in CASES["errors"].items():
        write(tmp_path, chart(text))
        assert message in real_helm("template", "r", "c", *FLAGS).stderr


@pytest.mark.slow
@pytest.mark.parametrize("flags", [(), ("--set", EVERYTHING)])
def test_whole_charts_render_as_in_real_helm(tmp_path: Path, real_helm: RealHelm, flags: tuple[str, ...]) -> None:
    cluster = Cluster(nodes=1, workspace=HostWorkspace(tmp_path))
    assert cluster.shell("helm create ours/shop").ok
    assert real_helm("create", "shop").returncode == 0
    for name in ("website", "cache"):
        write(tmp_path / name, package_files("charts", name))
    outputs = {}
    for path in ("shop", "ours/shop", "website", "cache"):
        outputs[path] = real_helm("template", "r", path, *flags).stdout
        assert cluster.shell(" ".join(("helm template r", path, *flags))).stdout == outputs[path] != ""
    # Our scaffold has its own text, but produces the same objects.
    assert list(yaml.safe_load_all(outputs["ours/shop"])) == list(yaml.safe_load_all(outputs["shop"]))


def test_time_and_randomness_come_from_the_simulation() -> None:
    text = '{{ now | date "2006-01-02 15:04" }} {{ randAlphaNum 9 }} {{ uuidv4 }} {{ shuffle "abcdefgh" }}'
    assert result(simulated(text).stdout).startswith("2026-01-01 00:00 ")
    assert simulated(text).stdout == simulated(text).stdout


@pytest.mark.parametrize("text", CASES["expensive"])
def test_an_expensive_template_is_stopped(text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(go_template, "MAX_STEPS", 50_000)
    output = simulated(text)
    assert output.exit_code == 1
    assert "limit" in output.stderr or "nested more than" in output.stderr


def test_rendering_counts_against_the_budget_of_the_script() -> None:
    cluster = Cluster(nodes=1, workspace=MemoryWorkspace(chart("{{ range 20000 }}{{ end }}")))
    terminal = cluster.terminal(max_script_steps=200)
    assert "step limit" in terminal.run("helm template c; helm template c; helm template c").stderr


@pytest.mark.parametrize(
    ("path", "count", "error"),
    [
        ("templates/{}.yaml", MAX_FILES - 1, ""),
        ("templates/{}.yaml", MAX_FILES, "more than 500 files"),
        ("{0}/{0}/a", MAX_FILES // 2 + 1, "more than 500 folders"),
    ],
)
def test_files_and_folders_of_a_chart_are_limited_separately(path: str, count: int, error: str) -> None:
    files = {f"chart/{path.format(number)}": "" for number in range(count)}
    files["chart/Chart.yaml"] = "{apiVersion: v2, name: chart, version: 1.0.0}"
    output = Cluster(workspace=MemoryWorkspace(files)).shell("helm template ./chart")
    assert output.ok == (not error)
    assert error in output.stderr
