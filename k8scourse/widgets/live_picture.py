"""The live picture: it plays what happens in a cluster, and shows what the visitors get."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from copy import copy
from itertools import pairwise
from typing import TYPE_CHECKING, Unpack

from k8scourse.analysis.reasons.words import word
from k8scourse.api import Cluster
from k8scourse.content.current_outline import lesson_notes
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.duration import SECOND, human_duration
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.shell.process_record import ShownField
from k8scourse.messages.common import Empty, HtmlText
from k8scourse.messages.picture import (
    DetailsRequest,
    FocusRequest,
    Frame,
    Lead,
    PresentFrame,
    PreviewFrame,
    RecordedTest,
    StoryStep,
    Traffic,
)
from k8scourse.messages.widget import WidgetRequests
from k8scourse.simulation.state_log import Moment
from k8scourse.views.drawing.markup import Html, element, fragment
from k8scourse.views.live.copy_scene import CopySceneBuilder, copy_heading, namespace_choices, with_marked_stand_ins
from k8scourse.views.live.details import details, what_if_offer
from k8scourse.views.live.disclosure import AUTHORED, Disclosure, SymptomsOnly
from k8scourse.views.live.drawing import Drawing, caption_html, still_html, to_text
from k8scourse.views.live.metadata import MetadataSceneBuilder
from k8scourse.views.live.object_keys import Objects
from k8scourse.views.live.owners import OwnerSceneBuilder
from k8scourse.views.live.preview import Preview, change_lists, preview_caption
from k8scourse.views.live.roles import RoleSceneBuilder
from k8scourse.views.live.scene import Caption, Scene
from k8scourse.views.live.scene_builder import SceneBuilder
from k8scourse.views.live.story import Step, Write, before_last_command, objects_at, steps_since, writes_since
from k8scourse.views.live.traffic import Audience, recovery_between, shows_result
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.base import CourseWidget, Handlers, Synced
from k8scourse.widgets.frames import SOLVED, Marks, PlayedTest

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_STORY_LENGTH = 30
"""The number of steps through which a learner can go back."""
_NOTICEABLE_DELAY = 5 * SECOND
_MS_PER_CHARACTER = 38
_MIN_TEST_MS = 2200
"""Each step of a test stays long enough to read its caption and to look at the picture."""
_SUCCESS_MS = 7500
"""How long a success is played, however much has happened."""
_SUCCESS_STEP_MS = 800
_PREMATURE = "Nothing goes wrong, but that proves something only when the earlier goals are met."

FIELDS = (
    *("labels", "ports", "namespaces", "node-labels", "taints", "capacity", "system", "annotations"),
    *("probes", "hooks", "strategy", "revisions", "code", "containers", "unwanted", "ConfigMap", "ingress", "egress"),
    *("orders", "strangers", "colleagues", "plain", "basics"),
    *("files", "settings", "manifest", "log"),
)
"""What a picture can draw in addition. The last row is for the inside of a Pod, and the one before it for visitors."""


def check_fields(fields: Iterable[str]) -> None:
    """Raise ValueError if no picture can draw one of the fields."""
    for field in fields:
        if field not in FIELDS and not field.startswith(("focus=", "intruder=")):
            raise ValueError(f"the fields of a picture are {', '.join(FIELDS)}, got {field!r}")


def unstored_state(cluster: Cluster) -> object:
    """Return a value that changes when a picture has a caption although no object was written."""
    view = cluster.view
    kubelet = view.find_component(Kubelet)
    commands = kubelet and (kubelet.tools.processes.execs[-1:], kubelet.tools.processes.last_request)
    return view.side_state, view.access_checks, view.api_problem, view.journal.end, commands


class LivePicture(CourseWidget):
    """Shows nodes, Pods, their owners and Services, and plays each change with a caption that says who made it.

    Of the copy of a real cluster, it shows one namespace at a time, beginning with one in which something is wrong.

    Args:
        cluster: The cluster to show. If it has `visitors`, the picture also shows their requests and their page.
        has_history: Whether the last command before the picture was opened can be played.
        hides_causes: Show only symptoms, for a task in which the learner is to find their cause.
        fields: What to draw in addition, such as `labels`, `ports`, `namespaces`, `probes` or `capacity`.
        **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.

    Example:
        >>> cluster = Cluster(nodes=2, start_delays=True, visitors={"url": "http://web"})
        >>> _ = cluster.kubectl("create deployment web --image=nginx:1.27 --replicas=3")
        >>> _ = cluster.kubectl("expose deployment web --port=80")
        >>> cluster.run("1m")
        >>> LivePicture(cluster)
        <LivePicture 2 nodes, 3 pods>
    """

    _builder_type: type[SceneBuilder] = SceneBuilder
    _renderer = Synced("picture")
    story: Synced[Sequence[StoryStep]] = Synced([])
    """The steps since the last command."""
    test: Synced[RecordedTest | None] = Synced(None)
    present: Synced[PresentFrame] = Synced({"scene": "", "traffic": None, "flows": [], "met": None})
    preview: Synced[PreviewFrame | None] = Synced(None)

    @checked
    def __init__(
        self,
        cluster: Cluster,
        *,
        has_history: bool = True,
        hides_causes: bool = False,
        fields: Collection[str] = (),
        **options: Unpack[WidgetOptions],
    ) -> None:
        check_fields(fields)
        is_copy = cluster.view.config.copy is not None
        self._builder = self._builder_type(fields)
        if is_copy and self._builder_type is SceneBuilder:
            self._builder = CopySceneBuilder(fields)
        if is_copy:
            names = namespace_choices(cluster)
            self._builder.namespace = max(names, key=lambda name: f"focus={name}" in fields, default="default")
        self.offers_what_if = False
        self._copy_heading = Html()
        self._disclosure = SymptomsOnly() if hides_causes else Disclosure()
        self._time = cluster.now
        self._audience = Audience(fields)
        self._store = cluster.view.store
        self._revision = before_last_command(cluster) if has_history else cluster.revision
        self._next_decision = 0 if self._revision < cluster.revision else cluster.view.journal.end
        self._step_count = 0
        self._command_time: int | None = None
        self._trouble: Mapping[str, tuple[str, str]] = {}
        self._has_looked = False
        self._marks = Marks()
        self._previewed: tuple[Preview, PreviewFrame] | None = None
        self._tested: dict[int, tuple[Cluster, SceneBuilder, Scene]] = {}
        super().__init__(cluster, **options)

    def __repr__(self) -> str:
        nodes, pods = (len(self.cluster.view.informers.list(resource)) for resource in ("nodes", "pods"))
        return f"<{type(self).__name__} {pluralize(nodes, 'node')}, {pluralize(pods, 'pod')}>"

    def state(self) -> object:
        return super().state(), unstored_state(self.cluster)

    def refresh(self, marks: Marks | None = None) -> None:
        """Add what has happened to the story, and draw the present with *marks*, or with the same ones as before."""
        cluster = self.cluster
        if self.namespace and cluster.view.store is self._store:
            commanded = [write for write in writes_since(cluster, self._revision) if not write.author]
            self._turn_to(self._namespace_for(commanded))
        # After Undo or a restore, the history is no longer the one that was shown.
        is_same_store = cluster.view.store is self._store
        decisions = cluster.view.journal.since(self._next_decision) if is_same_store and self._has_looked else ()
        restores = [word(decision.reason) for decision in decisions if decision.reason.code == Code.ETCD_RESTORED]
        is_continued = is_same_store and cluster.revision >= self._revision and not restores
        recorded = list(self._builder.recorded_captions(cluster))
        if not (is_continued and self._has_looked):
            list(self._builder.observe(cluster))  # What is already there gets no caption.
            recorded = [
                (moment, caption)
                for moment, caption in recorded
                if self._revision < moment.revision <= cluster.revision
            ]
        self._has_looked = True
        marks = marks or self._marks
        if self.namespace:
            self._copy_heading = copy_heading(
                namespace_choices(cluster), self.namespace, self._builder.caveats(cluster)
            )
        story = self._continued_story(marks, recorded) if is_continued else self._new_story()
        self._marks = marks
        self._store = cluster.view.store
        self._revision = cluster.revision
        self._time = cluster.now
        self._next_decision = cluster.view.journal.end
        objects = self._builder.objects_of(cluster)
        story = self._with_observations(story, objects)
        self._scene = self._scene_of(objects, cluster.now)
        present = self._present_frame(self._scene, objects)
        for caption in self._told(Caption(restore.symptom, cause=restore.cause) for restore in restores[:1]):
            story.append(_undated(self._numbered(present, caption)))
        story += map(_undated, self._captions_from_visitors(present))
        self._heading_html = self._heading(cluster.view.api_problem)
        with self.hold_sync():
            self.story = story[-MAX_STORY_LENGTH:]
            self.present = {**present, "invitation": self._builder.resting_caption}
            self.html = self.static_html()

    @property
    def namespace(self) -> str:
        """The namespace that is shown of a real cluster's copy, or "" for any other cluster."""
        return self._builder.namespace

    def show_namespace(self, namespace: str) -> None:
        """Show another namespace of a real cluster's copy. The picture of any other cluster stays as it is."""
        if self.namespace in ("", namespace):
            return
        with self.hold_sync():
            self._turn_to(namespace)
            self.refresh()
            self._draw_preview_again()

    def _turn_to(self, namespace: str) -> None:
        if namespace != self.namespace:
            self._builder = type(self._builder)(self._builder.fields, namespace=namespace)
            self._has_looked = False
            self.story = []

    def _namespace_for(self, writes: Iterable[Write]) -> str:
        """Return the namespace in which the user has changed something, preferring the one that is shown."""
        namespaces = [namespace for write in writes if (namespace := write.key.split("/")[1])]
        return namespaces[0] if namespaces and self.namespace not in namespaces else self.namespace

    def disclose(self, shown: frozenset[ShownField] | None) -> None:
        """Draw only the symptoms and these settings from the next `refresh` on, or with None, everything."""
        self._disclosure = Disclosure() if shown is None else SymptomsOnly()
        self._disclosure.shown = shown or frozenset()

    def restart_counts(self) -> None:
        """Count the visitors' requests from now on, so that earlier failures are no longer drawn."""
        self._audience.since = self.cluster.now
        self.refresh()

    def return_to_subject(self) -> None:
        """Show the workload that the fields name again, if trying a connection has turned the picture to another."""
        if self._builder.return_to_subject():
            self.refresh()

    def show_marks(self, marks: Marks) -> None:
        """Change the goals that are ticked in the present."""
        self._marks = marks
        if self.present["met"] is not None:
            self.present = {**self.present, "met": marks.beside(self.present["traffic"])}

    def play(self, tests: Sequence[PlayedTest], marks: Marks, *, stays: bool, is_on_new_cluster: bool) -> None:
        """Play tests that have run on forks of the cluster. A success follows the story, and the rest interrupts it.

        Args:
            tests: The tests. Without any, the picture shows the present.
            marks: The marks of the present afterward. If the task is newly solved in them, this is a success.
            stays: Whether to stay on the last frame. Otherwise the picture returns to the present.
            is_on_new_cluster: Whether the forks were made from the learner's files, and not from their cluster.
        """
        is_success = SOLVED in marks.met - self._marks.met
        place = "a new cluster with your files" if is_on_new_cluster else "a test cluster"
        # A test may break its fork on purpose, which takes no tick from the learner's cluster.
        ticked = frozenset(self.present["met"] or ())
        self._tested.clear()
        steps: list[StoryStep] = []
        for test in tests:
            steps += self._test_steps(test, place, ticked | test.settled)
            ticked = frozenset(steps[-1]["met"] or ())
        if steps and stays:
            steps[-1]["met"] = sorted(ticked.union(marks.beside(steps[-1]["traffic"])))
        lead = _lead_of_success(self.story, steps) if is_success else None
        self._step_count += 1
        with self.hold_sync():
            self.test = {"number": self._step_count, "steps": steps, "stays": stays, "lead": lead}
            self.show_marks(marks)

    def frames_of(self, moments: Sequence[tuple[str, Cluster]]) -> list[StoryStep]:
        """Return a step for each caption and fork of the cluster, with its scene as `text`. Nothing is played."""
        builder = self._builder.fork()
        steps: list[StoryStep] = []
        for caption, cluster in moments:
            list(builder.observe(cluster))
            scene, frame = self._frame_of_fork(builder, cluster, Marks())
            steps.append({**self._numbered(frame, Caption(caption)), "text": to_text(scene)})
        return steps

    def show_preview(self, preview: Preview | None, *, is_outdated: bool = False) -> None:
        """Show what applying a manifest would change in place of the present state.

        Args:
            preview: The effect of the manifest, or None to end the preview.
            is_outdated: Whether the manifest has been edited since, and cannot be applied now.
        """
        if preview is None or not preview.edits or not self._builder.has_preview:
            self._previewed = None
            self.preview = None
            return
        if self._previewed is None or self._previewed[0] is not preview:
            self._previewed = None
            self.show_namespace(self._namespace_for(preview.edits))
            self._previewed = preview, self._preview_frame(preview)
        self.preview = {**self._previewed[1], "is_outdated": is_outdated}

    def describe(self) -> str:
        """Return the picture as plain text."""
        return to_text(self._scene)

    def static_html(self) -> str:
        return still_html(self._scene, self._heading_html)

    def static_preview(self) -> str:
        """Return the preview as HTML for pages without a kernel, or the present if the manifest cannot be applied."""
        if not (self._previewed and self.preview) or self.preview["is_outdated"]:
            return self.static_html()
        caption = element("p", element("b", "Preview, not applied: "), Html(self.preview["caption"]))
        return still_html(self._preview_scene(self._previewed[0])[1], caption)

    def message_handlers(self) -> Handlers:
        return WidgetRequests(details=self._details, focus=self._focus, namespace=self._choose_namespace)

    def _focus(self, message: FocusRequest) -> Empty:
        self._builder.focus_on(str(message["name"]))
        self.refresh()
        self._draw_preview_again()
        return {}

    def _choose_namespace(self, message: FocusRequest) -> Empty:
        self.show_namespace(str(message["name"]))
        return {}

    def _draw_preview_again(self) -> None:
        if self._previewed and self.preview:
            preview = self._previewed[0]
            self._previewed = preview, self._preview_frame(preview)
            self.show_preview(preview, is_outdated=self.preview["is_outdated"])

    def _details(self, message: DetailsRequest) -> HtmlText:
        step = message.get("step", 0)
        cluster, builder, scene = self._tested.get(step, (self.cluster, self._builder, self._scene))
        if message.get("is_preview") and self._previewed:
            cluster = self._previewed[0].cluster
            builder, scene, _ = self._preview_scene(self._previewed[0])
        key = str(message["key"])
        html = details(cluster, key, builder, scene, lesson_notes, self._disclosure)
        if self.offers_what_if and cluster is self.cluster and not isinstance(self._disclosure, SymptomsOnly):
            html = fragment(html, what_if_offer(cluster, key))
        return {"html": html}

    def _preview_scene(self, preview: Preview) -> tuple[SceneBuilder, Scene, list[str]]:
        """Return a scene builder and its scene for a preview, and the keys of the cards that have a caption."""
        fork = preview.cluster
        disclosure = copy(self._disclosure)
        disclosure.shown |= {ShownField(write.key, AUTHORED) for write in preview.edits}
        builder = self._builder.fork()
        builder.forget_refusal()
        keys = [key for caption in self._told(builder.observe(fork)) for key in caption.keys]
        objects = builder.objects_of(fork)
        return builder, self._marked(disclosure.scene(builder.scene_at(fork, objects, fork.now)), objects), keys

    def _preview_frame(self, preview: Preview) -> PreviewFrame:
        fork = preview.cluster
        builder, scene, affected = self._preview_scene(preview)
        written = {write.key for write in preview.writes if not write.key.startswith("Node/")} - preview.unaffected
        traffic = self._traffic_on(fork, builder.objects_of(fork))
        frame: PreviewFrame = {
            "traffic": self._shown_traffic(scene, traffic),
            "scene": Drawing(is_interactive=True, previewed={*affected, *written}).html(scene),
            "caption": caption_html(preview_caption(self.cluster, preview)),
            "is_outdated": False,
        }
        if self.namespace:
            caveats = list(dict.fromkeys([*preview.notes, *builder.caveats(fork)]))
            frame["heading"] = copy_heading(namespace_choices(fork), self.namespace, caveats, change_lists(preview))
        return frame

    def _new_story(self) -> list[StoryStep]:
        self._builder.begin_story()
        self._command_time = None
        return []

    def _continued_story(self, marks: Marks, recorded: Sequence[tuple[Moment, Caption]]) -> list[StoryStep]:
        """Return the story with the steps that the history has gained. A command begins a new one."""
        cluster = self.cluster
        told = [step["cause"] for step in self.story]
        steps = steps_since(
            cluster,
            self._revision,
            self._builder,
            first_decision=self._next_decision,
            recorded=recorded,
            told=told,
            disclosure=self._disclosure,
        )
        is_new = not self.story or any(step.is_command for step in steps)
        story = self._new_story() if is_new else list(self.story)
        if steps:
            self._builder.observe_first(cluster)
        for time, observed in self._builder.moments(cluster, self._time):
            if (caption := self._disclosure.told(observed)) is None:
                continue
            steps.append(self._step_at(time, caption))
        if self._has_visitors:
            # Requests can begin to work between two steps. A step without a caption lets the visitors say so then.
            times = sorted({self._time, *(step.time for step in steps), cluster.now})
            recoveries = [recovery_between(cluster, start, end) for start, end in pairwise(times)]
            steps += [self._step_at(time, Caption("")) for time in recoveries if time is not None]
        return story + self._frames(sorted(steps, key=lambda step: step.time), marks)

    @property
    def _has_visitors(self) -> bool:
        return self.present["traffic"] is not None

    def _step_at(self, time: int, caption: Caption) -> Step:
        """Return a step that follows all writes of a time, in nanoseconds."""
        cluster = self.cluster
        objects = objects_at(cluster, self._builder, self._revision, time)
        end = Moment(time, cluster.revision, cluster.view.journal.end)
        return Step(caption.text, list(caption.keys), end, objects, False, caption.cause, True)

    def _with_observations(self, story: list[StoryStep], objects: Objects) -> list[StoryStep]:
        """Add the steps that no history holds, such as those of a build."""
        was_empty = story[-1:] != self.story[-1:] and self._scene_of(objects, self.cluster.now).is_empty
        for caption in self._told(self._builder.observe(self.cluster)):
            if was_empty:
                # The new steps would play over the note that there is nothing to show.
                story = [step for step in story if step in self.story]
                was_empty = False
            step = self._numbered(self._present_frame(self._scene_of(objects, self.cluster.now), objects), caption)
            is_start = caption.is_command and not self._follows_new_steps(caption, story)
            story = [_undated(step)] if is_start else [*story, _undated(step)]
        return story

    def _follows_new_steps(self, command: Caption, story: Sequence[StoryStep]) -> bool:
        """Return whether a command comes after steps that have not been played yet, and that may explain its result."""
        if command.time is None or not story or story[-1:] == self.story[-1:]:
            return False
        # A step of the same second may be the command's own effect.
        return story[-1].get("seconds", 0) < command.time // SECOND

    def _present_frame(self, scene: Scene, objects: Objects) -> Frame:
        now = self.cluster.now
        frame = self._frame(scene, self._traffic(objects, now, is_result=True), now, self._marks)
        return {**frame, "heading": self._heading(self.cluster.view.api_problem)}

    def _test_steps(self, test: PlayedTest, place: str, ticked: frozenset[str]) -> list[StoryStep]:
        """Return the frames of a test. If it passes, the last of them adds its goal to those that are *ticked*."""
        builder = self._builder.fork()
        banner = caption_html(f"**{test.goal.test or 'The result'}** · on {place}")
        steps: list[StoryStep] = []
        for index, (caption, cluster) in enumerate(test.moments):
            is_last = index + 1 == len(test.moments)
            changes = list(self._told(builder.observe(cluster)))
            met = ticked | {test.goal.id} if is_last and test.verdict == "passed" else ticked
            scene, frame = self._frame_of_fork(builder, cluster, Marks(met))
            # The first moment differs from the present only because the fork has had time to settle.
            observed = " ".join(change.text for change in changes) if index else ""
            ending = _PREMATURE if test.is_premature else test.failure
            text = f"{caption} {ending if is_last else ''}".strip() or test.goal.text
            step = self._numbered(frame, Caption(text, cause=observed))
            step["duration"] = max(_MS_PER_CHARACTER * len(text + observed), _MIN_TEST_MS)
            step["verdict"] = test.verdict if is_last else ""
            step["refuted"] = [test.goal.id] if step["verdict"] == "failed" else []
            step["awaited"] = [] if is_last or (test.goal.id in ticked and not test.failure) else [test.goal.id]
            step["since"] = test.started // SECOND
            self._tested[step["number"]] = cluster, builder, scene
            steps.append({**step, "banner": banner, "is_main": True})
        return steps

    def _frame_of_fork(self, builder: SceneBuilder, cluster: Cluster, marks: Marks) -> tuple[Scene, Frame]:
        """Return the scene and the frame of a fork of the cluster, which *builder* has observed."""
        objects = builder.objects_of(cluster)
        scene = self._disclosure.scene(builder.scene_at(cluster, objects, cluster.now))
        frame = self._frame(scene, self._traffic_on(cluster, objects), cluster.now, marks)
        return scene, {**frame, "heading": self._heading(cluster.view.api_problem)}

    def _frames(self, steps: list[Step], marks: Marks) -> list[StoryStep]:
        """Return the frames on the way to the present, which has *marks*."""
        scenes = []
        for step in steps:
            self._builder.moment = step.moment
            scenes.append(self._scene_of(step.objects, step.time))
        self._builder.moment = None
        throughout = marks._replace(met=marks.met & self._marks.met)
        earlier = steps[0].objects if steps else {}
        results = {step.time: step for step in steps}
        frames: list[StoryStep] = []
        for index, step in enumerate(steps):
            is_last = index + 1 == len(steps)
            is_result = step is results[step.time]
            is_decided = is_result or shows_result(step.objects, earlier, results[step.time].objects)
            traffic = self._traffic(step.objects, step.time, is_result=is_decided)
            is_present = is_last and step.time == self.cluster.now
            frame = self._frame(scenes[index], traffic, step.time, marks if is_present else throughout)
            frame["heading"] = self._heading(self.cluster.view.control_plane_states.at(step.moment).api_problem)
            caption = Caption(step.caption, step.keys, step.is_command, step.cause)
            if step.is_command or self._command_time is None:
                self._command_time = step.time
            if step.caption:
                numbered = self._numbered(frame, caption, step.time - self._command_time)
                frames.append({**numbered, "is_main": step.is_main})
            if is_result:
                earlier = step.objects
                frames += self._captions_from_visitors(frame)
        return frames

    def _traffic(self, objects: Objects, time: int, *, is_result: bool) -> Traffic | None:
        traffic = self._audience.at(self.cluster, objects, time, is_result=is_result)
        return traffic and self._disclosure.traffic(traffic)

    def _traffic_on(self, fork: BaseCluster, objects: Objects) -> Traffic | None:
        traffic = self.present["traffic"] and copy(self._audience).at(fork, objects, fork.now)
        return traffic and self._disclosure.traffic(traffic)

    def _told(self, captions: Iterable[Caption]) -> Iterator[Caption]:
        return filter(None, map(self._disclosure.told, captions))

    def _captions_from_visitors(self, frame: Frame) -> list[StoryStep]:
        """Return a step for each new way in which requests fail, or one if they work again. No object shows this."""
        traffic = frame["traffic"]
        if traffic is None:
            return []
        earlier = self._trouble
        self._trouble = traffic["trouble"]
        captions = [Caption(text, cause=cause) for key, (text, cause) in self._trouble.items() if key not in earlier]
        if earlier and not (self._trouble or traffic["error"]):
            captions = [Caption("The **visitors** now get the page.")]
        return [{**self._numbered(frame, caption), "is_main": True} for caption in captions]

    def _numbered(self, frame: Frame, caption: Caption, delay: int = 0) -> StoryStep:
        """Return a step of the story. *delay* is the virtual time since the command, in nanoseconds."""
        self._step_count += 1
        cause = caption.cause
        html = caption_html(caption.text)
        if cause:
            html = fragment(html, " ", element("span", caption_html(cause), class_="k8s-lp-cause"))
        return {
            **frame,
            "number": self._step_count,
            "caption": html,
            "cause": cause,
            "action": caption_html(caption.text) if caption.is_command else "",
            "keys": list(caption.keys),
            "delay": f"+{human_duration(delay)}" if delay >= _NOTICEABLE_DELAY else "",
            "is_main": caption.is_command or bool(cause),
        }

    def _scene_of(self, objects: Objects, time: int) -> Scene:
        return self._marked(self._disclosure.scene(self._builder.scene_at(self.cluster, objects, time)), objects)

    def _marked(self, scene: Scene, objects: Objects) -> Scene:
        return with_marked_stand_ins(scene, objects) if self.namespace else scene

    def _frame(self, scene: Scene, traffic: Traffic | None, time: int, marks: Marks) -> Frame:
        """Return everything that the window shows of one cluster at one *time*, in nanoseconds."""
        return {
            "scene": Drawing(is_interactive=True).html(self._builder.with_room(scene)),
            "traffic": self._shown_traffic(scene, traffic),
            "flows": [{"path": flow.path, "answered": flow.answered} for flow in scene.flows],
            "seconds": time // SECOND,
            "met": marks.beside(traffic),
        }

    def _shown_traffic(self, scene: Scene, traffic: Traffic | None) -> Traffic | None:
        """Return the traffic as it is drawn in *scene*."""
        return traffic

    def _heading(self, problem: str) -> Html:
        """Return what stands above the scene, given why the API server is down, or ""."""
        if problem and (outage := self._disclosure.told(Caption("The API server is down", cause=f": {problem}"))):
            return element("div", element("b", outage.text), f"{outage.cause}.", class_="k8s-lp-outage")
        remark = self._disclosure.remark
        return element("div", remark, class_="k8s-lp-remark") if remark else self._copy_heading


def _lead_of_success(story: Sequence[StoryStep], test_steps: list[StoryStep]) -> Lead:
    """Shorten the tests' steps. Return the `numbers` of the story's steps that fit before, and their `duration`."""
    duration = min(_MIN_TEST_MS, (_SUCCESS_MS - _SUCCESS_STEP_MS) // max(len(test_steps), 1))
    for step in test_steps:
        step["duration"] = duration
    room = (_SUCCESS_MS - duration * len(test_steps)) // _SUCCESS_STEP_MS
    # The end matters most, and then the steps in which a goal or the visitors' page changes.
    ranks = {}
    for before, step in zip([None, *story], story, strict=False):
        is_turn = before is None or (step["met"], _error_in(step)) != (before["met"], _error_in(before))
        ranks[step["number"]] = step is story[-1], is_turn, step["is_main"]
    numbers = sorted(ranks, key=ranks.__getitem__, reverse=True)[:room]
    return {"numbers": sorted(numbers), "duration": _SUCCESS_STEP_MS}


def _undated(step: StoryStep) -> StoryStep:
    return {**step, "is_undated": True}


def _error_in(frame: Frame) -> str:
    return frame["traffic"]["error"] if frame["traffic"] else ""


class ChapterPicture(LivePicture):
    """A live picture of one topic, in which visitors have no place."""

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {pluralize(sum(map(len, self._scene.levels)), 'object')}>"

    def _traffic(self, objects: Objects, time: int, *, is_result: bool) -> None:
        return None


class ObjectGraph(LivePicture):
    """Shows which object owns which, and plays how a deletion spreads. It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create deployment web --image=nginx:1.27 --replicas=3")
        >>> _ = cluster.kubectl("expose deployment web --port=80")
        >>> ObjectGraph(cluster)
        <ObjectGraph 3 nodes, 3 pods>
    """

    _builder_type = OwnerSceneBuilder


class RoleGraph(LivePicture):
    """Follows the latest request through a binding and a role. It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create role pod-reader --verb=get,list --resource=pods")
        >>> _ = cluster.kubectl("create rolebinding support --role=pod-reader --user=ann --group=helpdesk")
        >>> _ = cluster.kubectl("create clusterrolebinding auditors --clusterrole=view --user=bo")
        >>> RoleGraph(cluster)
        <RoleGraph 3 nodes, 0 pods>
    """

    _builder_type = RoleSceneBuilder


class MetadataView(LivePicture):
    """Shows the labels and annotations of each object. It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create deployment web --image=nginx:1.27")
        >>> _ = cluster.kubectl("annotate deployment web example.com/owner=storefront")
        >>> MetadataView(cluster)
        <MetadataView 3 nodes, 1 pod>
    """

    _builder_type = MetadataSceneBuilder
