"""Experiments as a file that needs no kernel."""

import gzip
import json
import re
from base64 import b64decode
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.content.loader import experiment_ids, find_experiment
from k8scourse.course.experiments.experiment import Experiment
from k8scourse.publishing import experiment_page
from k8scourse.publishing.experiment_page import Recording, experiments_file, record_all
from k8scourse.widgets.experiment import ExperimentWidget

SMALLEST = "garbage-collection/what-is-left"


def without_step_numbers(message: object) -> object:
    return json.loads(json.dumps(message), object_hook=lambda fields: fields | {"number": 0})


@pytest.mark.parametrize(
    "name",
    [pytest.param(name, marks=pytest.mark.slow if name == SMALLEST else pytest.mark.long) for name in experiment_ids()],
)
def test_the_file_agrees_with_the_notebook_for_every_setting_in_any_order(name: str) -> None:
    [recording] = record_all([name])
    table, content = gzip.decompress(b64decode(recording.packed)).splitlines()
    strings = json.loads(table)
    tries = json.loads(content, object_hook=lambda value: strings[value["$"]] if "$" in value else value)["tries"]
    experiment = Experiment(find_experiment(name))
    widget = ExperimentWidget(experiment)
    handlers = widget.message_handlers()
    for setting, text in reversed(experiment.file.texts.items()):
        live = {"bound": handlers["bind"]({"text": text}), "result": handlers["play"]({"text": text})}
        assert without_step_numbers(tries[",".join(map(str, setting))]) == without_step_numbers(live)
        for question in widget.initial["questions"]:
            assert f'data-key=\\"{question["target"]}' in table.decode(), "its object is in no picture"
    widget.close()


def test_the_command_writes_a_file_with_the_recording(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert main(["course", "experiments", SMALLEST, "--out", "play.html"]) == 0
    [recording] = record_all([SMALLEST])
    assert recording.packed in Path("play.html").read_text("utf-8")
    monkeypatch.delattr("k8scourse.publishing.experiment_page._record")  # The second run records nothing.
    assert main(["course", "experiments", SMALLEST, "--out", "again.html"]) == 0
    assert Path("again.html").read_bytes() == Path("play.html").read_bytes()


@pytest.mark.slow
def test_workers_record_what_one_process_records(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    names = [SMALLEST, "distroless-images/what-an-intruder-finds"]
    alone = experiments_file(record_all(names))
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("os.process_cpu_count", lambda: 2)
    monkeypatch.setattr("k8scourse.cli.presenting._EXPERIMENTS_PER_WORKER", 1)
    recorded_here = []
    record = experiment_page._record
    monkeypatch.setattr(experiment_page, "_record", lambda task: recorded_here.append(task.id) or record(task))
    assert main(["course", "experiments", *names]) == 0
    assert recorded_here == names[1:]
    assert Path("experiments.html").read_text("utf-8") == alone


@pytest.mark.parametrize(
    "arguments", [["nothing"], [SMALLEST, "--lab-url", "javascript:x"], [SMALLEST, "--out", "mine.html"]]
)
def test_a_wrong_argument_writes_nothing(tmp_path: Path, monkeypatch, capsys, arguments: list[str]) -> None:
    monkeypatch.chdir(tmp_path)
    Path("mine.html").write_text("mine", "utf-8")
    assert main(["course", "experiments", *arguments]) == 2
    assert arguments[-1] in capsys.readouterr().err
    assert {path.name: path.read_text("utf-8") for path in tmp_path.iterdir()} == {"mine.html": "mine"}


@pytest.mark.parametrize(
    ("link", "step"), [("", "python3 start.py"), ("lab?path=", 'href="lab?path=notebooks/00-start.ipynb"')]
)
def test_the_file_names_the_course_and_says_how_to_go_on(link: str, step: str) -> None:
    [line] = re.findall(r'<p class="k8s-ex-next">.*?</p>', experiments_file([Recording(SMALLEST, "")], link))
    assert "k8scourse" in line
    assert step in line
