"""The pictures of the project: the learner's shop, and the finale with its report."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import TYPE_CHECKING

from k8scourse.checking.answer_cluster import Moment
from k8scourse.checking.finale.drill import Drill
from k8scourse.checking.starting_state import deployed_state
from k8scourse.course.help.present_goals import is_program_online
from k8scourse.course.project.finale_report import Drills, Figure, Play, play_of, reference_files, stated_drills
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.shell.process_record import ShownField
from k8scourse.messages.picture import Frame, RequestPath, StoryStep, Traffic
from k8scourse.simulation.engine import gc_paused
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant
from k8scourse.views.drawing.markup import Html, element
from k8scourse.views.live.preview import Preview
from k8scourse.views.live.scene import Caption, Scene
from k8scourse.views.live.shop import CLOSED_SHOP, OutsideSceneBuilder, ShopSceneBuilder
from k8scourse.views.live.traffic import Audience
from k8scourse.widgets.frames import Marks, PlayedTest
from k8scourse.widgets.live_picture import LivePicture

if TYPE_CHECKING:
    from k8scourse.api import Cluster

_MS_PER_CHARACTER = 38
"""Each step stays long enough to read its caption."""
_REPORT_MS = 4000


class ShopPicture(LivePicture):
    """Shows the page that visitors get, the order queue, and the Pods of the shop."""

    _builder_type = ShopSceneBuilder

    def _shown_traffic(self, scene: Scene, traffic: Traffic | None) -> Traffic | None:
        if traffic is None:
            return None
        # Routes are not drawn, so the lines from the visitors lead straight to the Services.
        reached = set(chain.from_iterable(request["path"] for request in traffic["requests"]))
        return {**traffic, "entrances": [card.key for card in scene.services if card.key in reached]}


class OutsidePicture(ShopPicture):
    """Shows only what people outside the cluster can see, the visitors' page and the orders, until a task is solved."""

    _builder_type = OutsideSceneBuilder

    def disclose(self, shown: frozenset[ShownField] | None) -> None:
        super().disclose(shown)
        builder_type = ShopSceneBuilder if shown is None else OutsideSceneBuilder
        if type(self._builder) is not builder_type:
            self._builder = builder_type(self._builder.fields)
            # The page may be resting on a frame of the other kind.
            self.story = self._new_story()
            self.play([], self._marks, stays=False, is_on_new_cluster=False)

    def _shown_traffic(self, scene: Scene, traffic: Traffic | None) -> Traffic | None:
        if traffic is None or not isinstance(self._builder, OutsideSceneBuilder):
            return super()._shown_traffic(scene, traffic)
        requests: list[RequestPath] = [{**request, "path": [CLOSED_SHOP]} for request in traffic["requests"]]
        return {**traffic, "requests": requests, "entrances": [CLOSED_SHOP]}

    def _heading(self, problem: str) -> Html:
        return Html("")


class Finale:
    """The latest plays of the finale in one workbench. It is also the panel that shows them.

    Attributes:
        count: The number of completed plays.
        progress: What is being simulated, or "".
        goal_ids: The ID of each drill's goal, by the drill's title.
    """

    def __init__(self, task: Task, variant: Variant) -> None:
        self._task = task
        self._variant = variant
        self.play = play_of(task)
        drills = stated_drills(task.instance(variant))
        self.goal_ids = {title: goal_id for goal_id, (title, _) in drills.items()}
        self._shown = 0
        self.count = 0
        self.progress = ""
        self.drills: Drills = {}
        self.reference: dict[str, Figure] = {}
        self.previous: dict[str, str] = {}

    def simulate(self, files: Mapping[str, str]) -> Iterator[None]:
        """Play all drills, pausing before each. Raises StepLimitError or NotSimulatedError."""
        drills = {}
        for number, title in enumerate(self.play.titles, 1):
            self.progress = f"Simulating {number} of {len(self.play.titles)}…"
            yield
            drills[title] = self._play(files, title)
        self.progress = "Playing…"
        yield
        if self.drills:
            self.previous = {name: figure.text for name, figure in self.play.figures(self.drills).items()}
        self.drills = drills
        self.count += 1

    def simulate_reference(self) -> Iterator[None]:
        """Play the reference solution, once. There is time for that while the learner watches their own shop."""
        if self.reference or not self.has_reference:
            return
        drills = {}
        for title in self.play.titles:
            yield
            drills[title] = self._play(reference_files(self._task, self._variant), title)
        self.reference = self.play.figures(drills)

    @property
    def has_reference(self) -> bool:
        """Whether there is a solution to compare with. An assignment comes without one."""
        return self._task.solution is not None

    @gc_paused()
    def _play(self, files: Mapping[str, str], title: str) -> Drill:
        return self.play.run(deployed_state(self._task, files, self._task.instance(self._variant)).cluster, title)

    def __call__(self, cluster: Cluster) -> LivePicture:
        if not self.drills:
            return _OpeningPicture(cluster, self.play, hides_causes=self._task.policy.pictures_hide_causes)
        is_new = self._shown < self.count
        self._shown = self.count
        return FinalePicture(cluster, self, starts_playing=is_new)


class _OpeningPicture(ShopPicture):
    """The learner's cluster before the first play."""

    def __init__(self, cluster: Cluster, play: Play, *, hides_causes: bool) -> None:
        self._play = play
        self._builder_type = type("OpeningSceneBuilder", (ShopSceneBuilder,), {"invitation": play.invitation})
        super().__init__(cluster, has_history=False, hides_causes=hides_causes)

    def _heading(self, problem: str) -> Html:
        return _program(self._play, {}, "")


class FinalePicture(ShopPicture):
    """Plays the drills, and ends with the report or, after that, with the program that the learner has shipped."""

    def __init__(self, cluster: Cluster, finale: Finale, *, starts_playing: bool) -> None:
        self._finale = finale
        self._starts_playing = starts_playing
        self._recording: list[StoryStep] = []
        super().__init__(cluster, has_history=False)

    def refresh(self, marks: Marks | None = None) -> None:
        drills = self._finale.drills
        self._recording = self._recording or self._drill_steps(drills)
        self._heading_html = _program(self._finale.play, drills, "Report")
        report: Frame = {
            "scene": _report(self._finale),
            "traffic": None,
            "flows": [],
            "met": None,
            "heading": self._heading_html,
        }
        caption = f"This is how your {self._finale.play.subject} did. Select an incident to see it again."
        self._step_count = len(self._recording)
        story: list[StoryStep] = [
            *self._recording,
            {**self._numbered(report, Caption(caption)), "duration": _REPORT_MS},
        ]
        running = self._running_frame()
        if running:
            story.append(
                self._numbered(running, Caption("**Your program is online,** and its visitors get their page."))
            )
        with self.hold_sync():
            self.story = story
            self.present = {**(running or report), "is_recording": True, "starts_playing": self._starts_playing}

    def _running_frame(self) -> Frame | None:
        """Return the learner's own cluster, if their program has passed every drill and serves visitors there."""
        drills = self._finale.drills
        if any(drill.problems for drill in drills.values()) or not is_program_online(self.cluster):
            return None
        objects = self._builder.objects_of(self.cluster)
        frame = self._present_frame(self._scene_of(objects, self.cluster.now), objects)
        frame["met"] = None  # As beside the report, the card shows the results of the drills.
        return {**frame, "heading": _program(self._finale.play, drills, "")}

    def _drill_steps(self, drills: Drills) -> list[StoryStep]:
        steps: list[StoryStep] = []
        awaited = set(self._finale.goal_ids.values())
        for title, drill in drills.items():
            self._builder.begin_story()
            # All scenes come first, so that each node has its final size from the start.
            scenes = [self._scene_at(moment) for moment in drill.moments]
            for moment, scene in zip(drill.moments, scenes, strict=True):
                heading = _program(self._finale.play, drills, title)
                steps.append({**self._step(moment, scene), "heading": heading, "awaited": sorted(awaited)})
            awaited.discard(self._finale.goal_ids.get(title, ""))
            self._scene = scenes[-1]
        return steps

    def play(self, tests: Sequence[PlayedTest], marks: Marks, *, stays: bool, is_on_new_cluster: bool) -> None:
        pass  # The drills are the tests, and the report is their result.

    def show_preview(self, preview: Preview | None, *, is_outdated: bool = False) -> None:
        pass  # The report stays in view while the learner improves a file.

    def _scene_at(self, moment: Moment) -> Scene:
        list(self._builder.observe(moment.cluster))
        scene = self._builder.scene_at(moment.cluster, self._builder.objects_of(moment.cluster), moment.cluster.now)
        return replace(scene, flows=moment.flows)

    def _step(self, moment: Moment, scene: Scene) -> StoryStep:
        traffic = Audience().at(moment.cluster, self._builder.objects_of(moment.cluster), moment.cluster.now)
        marks = Marks(frozenset(self._finale.goal_ids.values()))
        step = self._numbered(
            self._frame(scene, traffic, moment.cluster.now, marks), Caption(moment.caption, moment.keys)
        )
        since = moment.cluster.now // SECOND - moment.seconds
        return {**step, "duration": _MS_PER_CHARACTER * len(moment.caption), "since": since}


def _program(play: Play, drills: Drills, current: str) -> Html:
    """Return the row of drills, with the result of those before *current*. Selecting one plays it."""
    items = []
    first_step = 0
    is_past = bool(drills)
    for title in (*play.titles, "Report"):
        is_past = is_past and title != current
        result = None
        if is_past and title in drills and not drills[title].has_problem("not_online"):
            result = "failed" if drills[title].problems else "passed"
        button = element(
            "button",
            title,
            type="button",
            disabled=None if drills else "disabled",
            data_step=str(first_step),
            data_stays=None if title in play.titles else "true",
            data_result=result,
            title=result,
            aria_current="step" if title == current else None,
        )
        items.append(button)
        first_step += len(drills[title].moments) if title in drills else 0
    return element("div", items, class_="k8s-finale-program")


def _report(finale: Finale) -> Html:
    headings = ["Result", f"Your {finale.play.subject}"]
    if finale.has_reference:
        headings.append("Reference")
    if finale.previous:
        headings.append("Last play")
    rows = [element("tr", [element("th", heading, scope="col") for heading in headings])]
    for name, figure in finale.play.figures(finale.drills).items():
        reference = finale.reference.get(name, Figure("…"))
        cells = [element("td", figure.text, data_missed=str(figure.is_missed).lower())]
        if finale.has_reference:
            cells.append(element("td", reference.text))
        if finale.previous:
            cells.append(element("td", finale.previous[name]))
        rows.append(element("tr", element("th", name, scope="row"), cells))
    table = element("table", element("tbody", rows), class_="k8s-finale-report")
    return element("div", table, class_="k8s-lp-scene")
