"""An experiment on the page: its controls and their lines, the picture of its event, and the outcome of each goal."""

from __future__ import annotations

from typing import cast

from k8scourse.course.learner.experiment import Experiment, Outcome
from k8scourse.messages.common import PlainText
from k8scourse.messages.experiment import ExperimentStart, GoalOutcome, TryResult
from k8scourse.messages.widget import WidgetRequests
from k8scourse.views import language_service
from k8scourse.views.drawing.markup import element, fragment
from k8scourse.views.live.drawing import caption_html
from k8scourse.widgets.base import CourseWidget, Handlers, Synced
from k8scourse.widgets.controls import ControlWidgets
from k8scourse.widgets.live_picture import LivePicture
from k8scourse.widgets.panels import find_panels


class ExperimentWidget(CourseWidget):
    """Plays an experiment after each change. The text is the only state, so each request brings it along."""

    _renderer = Synced("experiment")
    initial: Synced[ExperimentStart] = Synced()

    def __init__(self, experiment: Experiment) -> None:
        self.experiment = experiment
        raw = experiment.task.raw
        self._panel_names = [goal.get("panel", raw.get("panels", ["Cluster"])[0]) for goal in raw["goals"]]
        self._pictures = {name: self._picture(name) for name in dict.fromkeys(self._panel_names)}
        self._controls = ControlWidgets(experiment.controls, experiment.text)
        start: PlainText = {"text": experiment.text}
        initial: ExperimentStart = {
            "question": experiment.task.title,
            "situation": caption_html(experiment.instance.text),
            "takeaway": caption_html(raw.get("takeaway", "")),
            "goals": [caption_html(goal.text) for goal in experiment.instance.goals],
            "path": experiment.path,
            "controls": self._controls.describe(),
            "bound": self._controls.bind(start),
            "result": self._play(start),
        }
        super().__init__(None, initial=initial, html=self.static_html())

    def __repr__(self) -> str:
        return self.describe()

    def state(self) -> object:
        return None

    def describe(self) -> str:
        """Return the question, and the outcome of the first try."""
        lines = [f"Experiment: {self.experiment.task.title}"]
        for goal, outcome in zip(self.experiment.instance.goals, self.initial["result"]["outcomes"], strict=True):
            lines.append(f"[{'x' if outcome['is_met'] else ' '}] {goal.text} {outcome['amount']}".rstrip())
        return "\n".join(lines)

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

    def _picture(self, name: str) -> LivePicture:
        [panel] = find_panels([name], has_history=False).values()
        picture = cast("LivePicture", panel(self.experiment.start.fork()))
        picture.stop_updates()
        return picture

    def _play(self, message: PlainText) -> TryResult:
        text = str(message["text"])
        result = self.experiment.play(text)
        outcomes = list(map(self._describe_outcome, result.outcomes, self._panel_names))
        return {"text": text, "problem": result.problem, "outcomes": outcomes}

    def _describe_outcome(self, outcome: Outcome, panel_name: str) -> GoalOutcome:
        amount, curve = outcome.measurement or ("", None)
        moments = [(moment.caption, moment.cluster) for moment in outcome.moments]
        return {
            "is_met": outcome.is_met,
            "sentence": caption_html(outcome.sentence),
            "amount": amount,
            "curve": curve and {"label": curve.label, "values": curve.values, "ends": curve.ends, "last": curve.last},
            "steps": self._pictures[panel_name].frames_of(moments),
        }
