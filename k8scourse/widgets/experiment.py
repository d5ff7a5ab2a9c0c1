"""An experiment on the page: its controls and their lines, the picture of its event, and the outcome of each goal."""

from collections.abc import Sequence
from typing import cast

from k8scourse.course.experiments.experiment import Experiment
from k8scourse.course.experiments.question import Outcome
from k8scourse.messages.common import PlainText
from k8scourse.messages.experiment import (
    ExperimentStart,
    ExperimentTexts,
    GoalOutcome,
    QuestionText,
    RecordedControl,
    RecordedExperiment,
    RecordedTry,
    TryResult,
)
from k8scourse.messages.widget import WidgetRequests
from k8scourse.views import language_service
from k8scourse.views.drawing.markup import element, fragment
from k8scourse.views.live.drawing import caption_html
from k8scourse.widgets.base import CourseWidget, Handlers, Synced
from k8scourse.widgets.controls import ControlWidgets
from k8scourse.widgets.live_picture import LivePicture
from k8scourse.widgets.panels import find_panels

_MARKS = {True: "x", False: " ", None: "?"}


class ExperimentWidget(CourseWidget):
    """Plays an experiment after each change. The text is the only state, so each request brings it along.

    Args:
        experiment: The experiment.
        setting: An option for each control, counted from 0. If it is given, the editor opens with that text.
        text: The file to start with if there is no setting. The default is the original.
    """

    _renderer = Synced("experiment")
    initial: Synced[ExperimentStart] = Synced()

    def __init__(self, experiment: Experiment, setting: Sequence[int] = (), text: str | None = None) -> None:
        self.experiment = experiment
        self._first_panel = experiment.task.raw.get("panels", ["Cluster"])[0]
        self._panel_names = [question.content.get("panel", self._first_panel) for question in experiment.questions]
        self._pictures = {name: self._picture(name) for name in dict.fromkeys(self._panel_names)}
        if setting:
            text = experiment.text_with(setting)
        start: PlainText = {"text": experiment.text if text is None else text}
        self._controls = ControlWidgets(experiment.controls, start["text"])
        initial: ExperimentStart = {
            **self._texts(),
            "controls": self._controls.describe(),
            "bound": self._controls.bind(start),
            "result": self._play(start),
            "shows_editor": bool(setting) or (text is not None and text not in experiment.file.texts.values()),
        }
        super().__init__(None, initial=initial, html=self.static_html())

    def __repr__(self) -> str:
        return self.describe()

    def state(self) -> object:
        return None

    def describe(self) -> str:
        """Return the question, and the outcome of the first try."""
        lines = [f"Experiment: {self.experiment.task.title}"]
        for goal, outcome in zip(self.experiment.instance.goals, self.initial["result"]["outcomes"], strict=False):
            lines.append(f"[{_MARKS[outcome['is_met']]}] {goal.text} {outcome['amount']}".rstrip())
        return "\n".join(lines)

    def record(self) -> RecordedExperiment:
        """Return what the kernel would answer for every setting of the controls."""
        experiment = self.experiment
        controls: list[RecordedControl] = []
        for control, option in zip(experiment.controls, experiment.file.options_in(experiment.text), strict=True):
            controls.append(
                {
                    "label": control.label,
                    "labels": control.labels,
                    "is_slider": control.is_slider,
                    "selected": option or 0,
                }
            )
        tries: dict[str, RecordedTry] = {}
        for setting, text in experiment.file.texts.items():
            request: PlainText = {"text": text}
            tries[",".join(map(str, setting))] = {"bound": self._controls.bind(request), "result": self._play(request)}
        return {**self._texts(), "controls": controls, "tries": tries}

    def static_html(self) -> str:
        question = element("b", f"Experiment: {self.experiment.task.title}")
        return fragment(element("p", question), element("p", caption_html(self.experiment.instance.text)))

    def message_handlers(self) -> Handlers:
        questions = language_service.handlers(self.experiment.start.fork)
        return {**questions, **WidgetRequests(bind=self._controls.bind, play=self._play)}

    def close(self) -> None:
        if hasattr(self, "_controls"):  # Also called if the constructor failed.
            for part in (self._controls, *self._pictures.values()):
                part.close()
        super().close()

    def _texts(self) -> ExperimentTexts:
        experiment = self.experiment
        questions: list[QuestionText] = []
        for question in experiment.questions:
            target = question.content.get("target", "")
            questions.append({"text": caption_html(question.goal.text), "event": question.event, "target": target})
        return {
            "title": experiment.task.title,
            "situation": caption_html(experiment.instance.text),
            "legend": caption_html(experiment.task.raw.get("legend", "Nothing has happened yet.")),
            "takeaway": caption_html(experiment.task.raw.get("takeaway", "")),
            "questions": questions,
            "resting": self._panel_names.index(self._first_panel) if self._first_panel in self._pictures else 0,
            "path": experiment.path,
            "original": experiment.text,
        }

    def _picture(self, name: str) -> LivePicture:
        [panel] = find_panels([name], has_history=False).values()
        picture = cast("LivePicture", panel(self.experiment.start.fork()))
        picture.stop_updates()
        return picture

    def _play(self, message: PlainText) -> TryResult:
        text = str(message["text"])
        result = self.experiment.play(text)
        outcomes = list(map(self._describe_outcome, result.outcomes, self._panel_names, strict=False))
        return {"text": text, "problem": result.problem, "outcomes": outcomes}

    def _describe_outcome(self, outcome: Outcome, panel_name: str) -> GoalOutcome:
        amount, curve, _ = outcome.measurement or ("", None, ())
        moments = [(moment.caption, moment.cluster) for moment in outcome.moments]
        steps = self._pictures[panel_name].frames_of(moments)
        if traffic := steps[0]["traffic"]:
            # The requests that failed while the file was being applied are no part of the event.
            steps[0]["traffic"] = {**traffic, "answered": 0, "failed": 0, "assumed": 0, "bars": []}
        return {
            "is_met": outcome.is_met,
            "sentence": caption_html(outcome.sentence),
            "amount": amount,
            "curve": curve and {"label": curve.label, "values": curve.values, "ends": curve.ends, "last": curve.last},
            "steps": steps,
            "marked": outcome.marked,
        }
