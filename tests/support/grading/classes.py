"""Small classes for grading tests: two exercises, and both normal and hostile notebooks."""

import json
import os
import zipfile
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from k8scourse.content.loader import find_task
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.scores.final_grades import FinalGrades, compute_final_grades
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.tasks.model import Task

PLACE = """\
title: Put the pod on its node
type: exercise
minutes: 5
objectives: [Select a node.]
variables:
  app: [red, green, blue]
task: Run the pod `$(app)` on n2.
cluster: {nodes: [n1, {name: n2, labels: {disk: fast}}], start_delays: false}
parts:
- type: manifest
  kinds: [Pod]
wait: 10s
goals:
- id: runs
  points: 1
  goal: The pod runs.
  feedback: There is no such pod, or it does not run.
  expect:
  - condition: {kind: Pod, name: "$(app)", type: Ready}
- id: place
  points: 2
  goal: It is on n2.
  feedback: It is on another node.
  field: spec.nodeSelector
  after: [runs]
  expect:
  - scheduled: {pod: $(app), node: n2}
"""

PREDICT = """\
title: Which node
type: exercise
terminal: false
minutes: 2
objectives: [Know cordon.]
task: The pod web is created.
cluster: {nodes: [n1, n2], start_delays: false}
setup:
- kubectl: cordon n1
parts:
- type: choice
  then:
  - kubectl: run web --image=nginx
wait: 0s
goals:
- id: node
  hidden: false
  points: 1
  question: Which node does it run on?
  explanation: Right.
  feedback: A node that is cordoned gets no pod.
  options:
    n1: {text: On n1, misconception: Cordon keeps pods off., expect: [{scheduled: {pod: web, node: n1}}]}
    n2: {text: On n2, expect: [{scheduled: {pod: web, node: n2}}]}
"""


def fill_in(path: Path, text: str) -> None:
    """Write *text* into the answer cell of a notebook file."""
    content = json.loads(path.read_text("utf-8"))
    (cell,) = (cell for cell in content["cells"] if cell["source"][0].startswith("%%answer"))
    cell["source"] = [cell["source"][0], text]
    path.write_text(json.dumps(content), "utf-8")


def with_final_grades(records: Iterable[LearnerGrades]) -> list[tuple[LearnerGrades, FinalGrades]]:
    """Pair each record with its final grades under the default policy."""
    return [
        (
            record,
            compute_final_grades(
                Learner(record.learner), {grade.exercise: [grade] for grade in record.grades}, {}, GradingPolicy()
            ),
        )
        for record in records
    ]


PLACE_ID, PREDICT_ID = "demo/place", "demo/predict"


def make_exercises(root: Path) -> Path:
    """Write both exercises below *root*."""
    for name, text in ((PLACE_ID, PLACE), (PREDICT_ID, PREDICT)):
        folder = root / name
        folder.mkdir(parents=True)
        (folder / "exercise.yaml").write_text(text, "utf-8")
    return root


def place(root: Path) -> Task:
    """The exercise with variants."""
    return find_task(PLACE_ID, root)


def pod(name: str, *, selector: str = "\n  nodeSelector: {disk: fast}") -> str:
    """A pod that fits the exercise."""
    containers = "[{name: main, image: nginx}]"
    return f"apiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\nspec:\n  containers: {containers}{selector}\n"


def hide_a_goal() -> None:
    """Hide the second goal of the exercise in the current course. The grader then needs its solution."""
    text = PLACE.replace("  points: 2\n", "  points: 2\n  hidden: true\n")
    Path("exercises", PLACE_ID, "exercise.yaml").write_text(f"{text}solution: {json.dumps(pod('$(app)'))}\n")


def right_pod(exercise: Task, seed: str) -> str:
    """The solution of the exercise with variants."""
    return pod(exercise.variant(seed).values["app"])


def code(source: Any) -> dict[str, Any]:
    """A code cell."""
    return {"cell_type": "code", "execution_count": None, "id": "a", "metadata": {}, "outputs": [], "source": source}


def answer(exercise: str, text: str, part: str = "") -> dict[str, Any]:
    """An answer cell."""
    return code(f"%%answer {exercise} {part}".rstrip() + f"\n{text}")


def notebook(*cells: Mapping[str, Any], origin: Any = None) -> dict[str, Any]:
    """A notebook as JupyterLab saves it."""
    metadata = {} if origin is None else {"k8scourse": origin}
    return {"cells": list(cells), "metadata": metadata, "nbformat": 4, "nbformat_minor": 5}


def made_for(exercise: Task, seed: str, version: str | None = None) -> dict[str, Any]:
    """The metadata of a notebook that the course made."""
    return {"format": 1, "exercise": exercise.id, "version": version or exercise.version, "variant": seed}


def solved(exercise: Task, *, place: bool = True) -> dict[str, Any]:
    """A notebook with the right answer to the exercise with variants, or one that gets a third of the points."""
    app = exercise.variant("self-study").values["app"]
    return notebook(answer(PLACE_ID, pod(app) if place else pod(app, selector="")))


def write(path: Path, content: Any) -> Path:
    """Write a notebook: bytes as they are, anything else as JSON."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content if isinstance(content, bytes) else json.dumps(content).encode())
    return path


def archive(path: Path, files: Mapping[str, Any]) -> Path:
    """Write a zip: bytes as they are, anything else as JSON."""
    path.parent.mkdir(parents=True, exist_ok=True)
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as file:
        for name, content in files.items():
            file.writestr(name, content if isinstance(content, bytes) else json.dumps(content))
    return path


_WHOLE = json.dumps(notebook(answer(PREDICT_ID, "n2"))).encode()

BROKEN: dict[str, tuple[bytes, str]] = {
    "empty": (b"", "is empty"),
    "blank": (b" \n\n", "is empty"),
    "truncated": (_WHOLE[: len(_WHOLE) // 2], "was it truncated"),
    "no-text": (b"\xff\xfe\x00", "is not valid UTF-16"),
    "huge": (b'{"cells": [], "x": "' + b"a" * 50_000_000 + b'"}', "is 47.7 MB; the limit is 10 MB"),
    "deep": (b'{"cells": ' + b"[" * 10_000 + b"]" * 10_000 + b"}", "is nested more than 50"),
    "deep-and-cut": (b"[" * 150_000, "is nested more than 50"),
    "many-lists": (b'{"cells": [' + b"[]," * 2_000_000 + b"[]]}", "contains more than 200000 lists and maps"),
    "quotes": (b'"' + b'\\"' * 400_000, "was it truncated"),
    "keys": (_WHOLE[:-1] + b', "cells": []}', 'has the key "cells" twice'),
    "source-twice": (_WHOLE.replace(b'"source"', b'"source": "", "source"'), 'has the key "source" twice'),
    "nan": (b'{"cells": NaN}', "NaN is not a valid number"),
    "long-number": (b'{"cells": ' + b"1" * 100_000 + b"}", "a number in it is too long"),
    "list": (b"[]", "must be a JSON object"),
    "text": (b'"cells"', "must be a JSON object"),
    "no-cells": (b'{"nbformat": 4}', "no list of cells"),
    "old": (b'{"nbformat": 3, "worksheets": []}', "format 3"),
    "many-cells": (b'{"cells": [' + b"1," * 3000 + b"1]}", "has 3001 cells"),
    "other-format": (
        json.dumps(notebook(origin={"format": 9} | dict.fromkeys(("exercise", "version", "variant"), "x"))).encode(),
        "format 9",
    ),
}
"""Notebooks that cannot be read, and what is said of each."""

_BOMB = "a: &a [x,x,x,x,x,x,x,x,x]\n" + "".join(
    f"{chr(98 + i)}: &{chr(98 + i)} [{','.join([f'*{chr(97 + i)}'] * 9)}]\n" for i in range(12)
)

HOSTILE_ANSWERS: dict[str, str] = {
    "bomb": _BOMB,
    "nested": "[" * 10_000 + "]" * 10_000,
    "nested-blocks": "\n".join(" " * i + "a:" for i in range(300)),
    "python-tag": '!!python/object/apply:os.system ["touch owned-by-an-answer"]',
    "own-tag": "kind: !Pod x",
    "long": "a" * 5_000_000,
    "nul": "kind: Pod\x00\n",
    "half-sign": "kind: \ud800\n",
    "escape": "kind: \x1b[2J\n",
    "bad-indent": "kind: Pod\n spec: x\n",
    "html": "kind: <script>alert(1)</script>\n",
    "no-map": "- 1\n- 2\n",
    "flood": "---\n".join(pod(f"p{number}") for number in range(500)),
    "endless": pod("red").replace("name: red", "name: red, name: &x [*x]"),
}
"""Answers that no exercise expects; each costs nothing but its own points."""

OVER_A_LIMIT = ("long", "flood")
"""The hostile answers that exceed a limit, and are therefore pending."""


def hostile_class(folder: Path, root: Path) -> dict[str, int]:
    """Write a class with everything; gives what the two good learners must earn."""
    exercise = place(root)
    good = [answer(PLACE_ID, right_pod(exercise, "self-study")), answer(PREDICT_ID, "n2")]
    write(folder / "ada" / "work" / "x.ipynb", notebook(*good))
    write(folder / "zoe.ipynb", notebook(*good[:1]))
    for name, (content, _) in BROKEN.items():
        write(folder / f"broken-{name}" / "predict.ipynb", content)
    for name, text in HOSTILE_ANSWERS.items():
        write(folder / f"hostile-{name}" / "place.ipynb", notebook(answer(PLACE_ID, text)))
    (folder / "nothing").mkdir()
    write(folder / "foreign" / "homework.ipynb", notebook(code("print(1)")))
    write(folder / "metadata" / "place.ipynb", {**notebook(*good[:1]), "metadata": [1]})
    write(folder / "damaged" / "place.ipynb", notebook(*good[:1], origin={"format": "x", "version": []}))
    old = made_for(exercise, "self-study", "0123456789ab")
    write(folder / "outdated" / "place.ipynb", notebook(answer(PLACE_ID, pod("other")), origin=old))
    write(
        folder / "cells" / "place.ipynb",
        notebook(code([1, 2]), {"cell_type": "code"}, code("%%answer"), code("%%answer ../x y z")),
    )
    write(folder / "=1+1" / "x.ipynb", notebook(answer("demo/plac", "x")))
    write(folder / "<b>bold" / "x.ipynb", notebook(answer(PLACE_ID, "x", "p")))
    write(folder / "..." / "x.ipynb", notebook())
    write(folder / "\x1b[2J" / "x.ipynb", notebook())
    (folder / "linked").mkdir()
    (folder / "linked" / "place.ipynb").symlink_to(folder / "ada" / "work" / "x.ipynb")
    (folder / "folder-link").symlink_to(root)
    os.mkfifo(folder / "pipe.ipynb")
    return {"ada": 4, "zoe": 3, "metadata": 3, "damaged": 3}
