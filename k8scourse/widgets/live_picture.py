"""The live picture: it plays what happens in a cluster, and shows what the visitors get."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING

import traitlets

from k8scourse.analysis.reasons.words import word
from k8scourse.course.outline import lesson_notes
from k8scourse.kube.machinery.duration import SECOND, human_duration
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing.markup import Html, element, fragment
from k8scourse.views.live.details import details
from k8scourse.views.live.drawing import Drawing, caption_html, still_html, to_text
from k8scourse.views.live.metadata import MetadataStage
from k8scourse.views.live.preview import Preview, preview_caption
from k8scourse.views.live.relations import OwnerStage, RoleStage
from k8scourse.views.live.scene import News, Objects, Scene, Stage
from k8scourse.views.live.story import Step, before_last_command, queues_at, steps_since
from k8scourse.views.live.traffic import traffic_at
from k8scourse.widgets.base import CourseWidget, Message

if TYPE_CHECKING:
    from k8scourse.api import Cluster
    from k8scourse.cluster.base import BaseCluster

MAX_STORY_LENGTH = 30
"""The number of steps through which a learner can go back."""
_NOTICEABLE_DELAY = 5 * SECOND
_MS_PER_CHARACTER = 38
_MIN_TEST_MS = 2500
"""Each step of a test stays long enough to read its caption and to look at the picture."""
_TEST_HEADING = element("div", element("b", "Test"), " on a copy of your cluster", class_="k8s-lp-test")
_SYMPTOMS_ONLY = "The picture hides settings here. Look them up with commands."


def unstored_state(cluster: Cluster) -> object:
    """Return a value that changes when a picture has news although no object was written."""
    view = cluster.view
    return view.side_state, view.access_checks, view.api_problem, view.journal.end


class LivePicture(CourseWidget):
    """Shows nodes, Pods, their owners and Services, and plays each change with a caption that says who made it.

    Args:
        cluster: The cluster to show. If it has `visitors`, the picture also shows their requests and their page.
        has_history: Whether the last command before the picture was opened can be played.
        hides_causes: Show only symptoms, for a task in which the learner is to find their cause.

    Example:
        >>> cluster = Cluster(nodes=2, start_delays=True, visitors={"url": "http://web"})
        >>> _ = cluster.kubectl("create deployment web --image=nginx:1.27 --replicas=3")
        >>> _ = cluster.kubectl("expose deployment web --port=80")
        >>> cluster.run("1m")
        >>> LivePicture(cluster)
        <LivePicture 2 nodes, 3 pods>
    """

    _stage_type: type[Stage] = Stage
    _renderer = traitlets.Unicode("picture").tag(sync=True)
    story = traitlets.List().tag(sync=True)
    """The steps since the last command. Each has a `number`, a `caption`, the `keys` to highlight, and a frame."""
    present = traitlets.Dict().tag(sync=True)
    """The frame for the present state: its `scene` as HTML, and its `traffic`."""
    preview = traitlets.Dict().tag(sync=True)
    """The frame and the `caption` for a manifest that is not applied yet, or nothing."""

    def __init__(self, cluster: Cluster, *, has_history: bool = True, hides_causes: bool = False) -> None:
        self._stage = self._stage_type(hides_causes)
        self._store = cluster.view.store
        self._revision = before_last_command(cluster) if has_history else cluster.revision
        self._next_decision = 0 if self._revision < cluster.revision else cluster.view.journal.end
        self._step_count = 0
        self._command_time: int | None = None
        self._trouble: Mapping[str, tuple[str, str]] = {}
        self._has_looked = False
        self._previewed: tuple[Preview, Message] | None = None
        super().__init__(cluster)

    def __repr__(self) -> str:
        nodes, pods = (len(self.cluster.view.informers.list(resource)) for resource in ("nodes", "pods"))
        return f"<{type(self).__name__} {pluralize(nodes, 'node')}, {pluralize(pods, 'pod')}>"

    def state(self) -> object:
        return super().state(), unstored_state(self.cluster)

    def refresh(self) -> None:
        cluster = self.cluster
        # After Undo or a restore, the history is no longer the one that was shown.
        is_same_store = cluster.view.store is self._store
        decisions = cluster.view.journal.since(self._next_decision) if is_same_store and self._has_looked else ()
        restores = [word(decision.reason) for decision in decisions if decision.reason.code == Code.ETCD_RESTORED]
        is_continued = is_same_store and cluster.revision >= self._revision and not restores
        if not (is_continued and self._has_looked):
            list(self._stage.observe(cluster))  # What is already there is no news.
        self._has_looked = True
        steps = []
        if is_continued:
            told = [step["cause"] for step in self.story]
            steps = steps_since(cluster, self._revision, self._stage, first_decision=self._next_decision, told=told)
        story = list(self.story) if is_continued and not any(step.is_command for step in steps) else []
        if not story:
            self._stage.begin_story()
            self._command_time = None
        first_new = len(story)
        story += self._frames(steps)
        self._store = cluster.view.store
        self._revision = cluster.revision
        self._next_decision = cluster.view.journal.end
        objects = self._stage.objects_of(cluster)
        was_empty = bool(steps) and not self._scene_of(objects, cluster.now).cards
        for news in self._stage.observe(cluster):
            if was_empty:
                del story[first_new:]  # These steps would play over the note that there is nothing to show.
                was_empty = False
            if news.is_command:
                story = []
            frame = self._frame(
                self._scene_of(objects, cluster.now), self._traffic(objects, cluster.now, is_result=True)
            )
            story.append(self._numbered(frame, news))
        self._scene = self._scene_of(objects, cluster.now)
        present = self._frame(self._scene, self._traffic(objects, cluster.now, is_result=True))
        if restores:
            story.append(self._numbered(present, News(restores[0].symptom, cause=restores[0].cause)))
        story += self._news_from_visitors(present)
        self._heading_html = self._heading()
        with self.hold_sync():
            self.story = story[-MAX_STORY_LENGTH:]
            self.present = {**present, "heading": self._heading_html, "invitation": self._stage.invitation}
            self.html = self.static_html()

    def play_test(self, moments: Sequence[tuple[str, Cluster]], verdict: News, *, interrupts: bool) -> None:
        """Play a test that has run on a copy of the cluster, and then return to the present state.

        Args:
            moments: The caption and the state of each step.
            verdict: The result, which stays in view.
            interrupts: Whether the test replaces the steps that may still be playing. Otherwise it follows them.
        """
        own_stage = self._stage
        self._stage = own_stage.fork()
        steps = []
        for index, (caption, cluster) in enumerate(moments):
            changes = list(self._stage.observe(cluster))
            objects = self._stage.objects_of(cluster)
            traffic = self.present["traffic"] and traffic_at(cluster, objects, cluster.now)
            # The first moment differs from the present only because the copy has had time to settle.
            observed = " ".join(change.caption for change in changes) if index else ""
            step = self._numbered(self._frame(self._stage.scene(objects, {}), traffic), News(caption, cause=observed))
            duration = _MS_PER_CHARACTER * len(caption + observed)
            step |= {"heading": _TEST_HEADING, "duration": max(duration, _MIN_TEST_MS)}
            steps.append(step | {"is_main": True, "is_test": True})
        self._stage = own_stage
        steps.append(self._numbered(self.present, verdict) | {"is_main": True})
        self.story = [*([] if interrupts else self.story), *steps][-MAX_STORY_LENGTH:]

    def show_preview(self, preview: Preview | None, *, is_outdated: bool = False) -> None:
        """Show what applying a manifest would change in place of the present state.

        Args:
            preview: The effect of the manifest, or None to end the preview.
            is_outdated: Whether the manifest has been edited since, and cannot be applied now.
        """
        if preview is None or not preview.edits or not self._stage.has_preview:
            self._previewed = None
            self.preview = {}
            return
        if self._previewed is None or self._previewed[0] is not preview:
            self._previewed = preview, self._preview_frame(preview)
        self.preview = {**self._previewed[1], "is_outdated": is_outdated}

    def describe(self) -> str:
        """Return the picture as plain text."""
        return to_text(self._scene)

    def static_html(self) -> str:
        return still_html(self._scene, self._heading_html)

    def message_handlers(self) -> dict[str, Callable[[Message], Message | None]]:
        return {"details": self._details}

    def _details(self, message: Message) -> Message:
        key = str(message["key"])
        if not (message.get("is_preview") and self._previewed):
            return {"html": details(self.cluster, key, self._stage, self._scene, lesson_notes)}
        fork = self._previewed[0].cluster
        stage, scene, _ = self._preview_scene(fork)
        return {"html": details(fork, key, stage, scene, lesson_notes)}

    def _preview_scene(self, fork: BaseCluster) -> tuple[Stage, Scene, list[str]]:
        """Return a stage and its scene for a fork, and the keys of the cards about which it has news."""
        stage = self._stage.fork()
        keys = [key for news in stage.observe(fork) for key in news.keys]
        return stage, stage.scene(stage.objects_of(fork), {}), keys

    def _preview_frame(self, preview: Preview) -> Message:
        fork = preview.cluster
        stage, scene, affected = self._preview_scene(fork)
        written = [write.key for write in preview.writes if not write.key.startswith("Node/")]
        traffic = self.present["traffic"] and traffic_at(fork, stage.objects_of(fork), fork.now)
        return {
            "traffic": self._shown_traffic(scene, traffic),
            "scene": Drawing(is_interactive=True, previewed={*affected, *written}).html(scene),
            "caption": caption_html(preview_caption(self.cluster, preview, self._scene, scene)),
        }

    def _frames(self, steps: list[Step]) -> list[Message]:
        scenes = [self._scene_of(step.objects, step.time) for step in steps]
        frames = []
        for index, step in enumerate(steps):
            is_result = index + 1 == len(steps) or steps[index + 1].time > step.time
            frame = self._frame(scenes[index], self._traffic(step.objects, step.time, is_result=is_result))
            news = News(step.caption, step.keys, step.is_command, step.cause)
            if step.is_command or self._command_time is None:
                self._command_time = step.time
            frames.append(self._numbered(frame, news, step.time - self._command_time) | {"is_main": step.is_main})
            if is_result:
                frames += self._news_from_visitors(frame)
        return frames

    def _traffic(self, objects: Objects, time: int, *, is_result: bool) -> Message | None:
        return traffic_at(self.cluster, objects, time, is_result=is_result)

    def _news_from_visitors(self, frame: Message) -> list[Message]:
        """Return a step for each new way in which requests fail, or one if they work again. No object shows this."""
        traffic = frame["traffic"]
        if traffic is None or self._stage.hides_causes:
            return []
        earlier = self._trouble
        self._trouble = traffic["trouble"]
        news = [News(caption, cause=cause) for key, (caption, cause) in self._trouble.items() if key not in earlier]
        if earlier and not (self._trouble or traffic["error"]):
            news = [News("The **visitors** now get the page.")]
        return [self._numbered(frame, one) | {"is_main": True} for one in news]

    def _numbered(self, frame: Message, news: News, delay: int = 0) -> Message:
        """Return a step of the story. *delay* is the virtual time since the command, in nanoseconds."""
        self._step_count += 1
        cause = "" if self._stage.hides_causes else news.cause
        caption = caption_html(news.caption)
        if cause:
            caption = fragment(caption, " ", element("span", caption_html(cause), class_="k8s-lp-cause"))
        return {
            **frame,
            "number": self._step_count,
            "caption": caption,
            "cause": cause,
            "action": caption_html(news.caption) if news.is_command else "",
            "keys": list(news.keys),
            "delay": f"+{human_duration(delay)}" if delay >= _NOTICEABLE_DELAY else "",
            "is_main": news.is_command or bool(cause),
        }

    def _scene_of(self, objects: Objects, time: int) -> Scene:
        return self._stage.scene(objects, queues_at(self.cluster, objects, time))

    def _frame(self, scene: Scene, traffic: Message | None) -> Message:
        html = Drawing(is_interactive=True).html(self._stage.with_room(scene))
        flows = [flow._asdict() for flow in scene.flows]
        return {"scene": html, "traffic": self._shown_traffic(scene, traffic), "flows": flows}

    def _shown_traffic(self, scene: Scene, traffic: Message | None) -> Message | None:
        """Return the traffic as it is drawn in *scene*."""
        return traffic

    def _heading(self) -> Html:
        """Return what stands above the scene. No object can record that the API server is down."""
        problem = self.cluster.view.api_problem
        if not problem:
            return element("div", _SYMPTOMS_ONLY, class_="k8s-lp-remark") if self._stage.hides_causes else Html("")
        cause = "" if self._stage.hides_causes else f": {problem}"
        return element("div", element("b", "The API server is down"), f"{cause}.", class_="k8s-lp-outage")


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

    _stage_type = OwnerStage


class RoleGraph(LivePicture):
    """Shows which binding gives which role to whom, and where. It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create role pod-reader --verb=get,list --resource=pods")
        >>> _ = cluster.kubectl("create rolebinding support --role=pod-reader --user=ann --group=helpdesk")
        >>> _ = cluster.kubectl("create clusterrolebinding auditors --clusterrole=view --user=bo")
        >>> RoleGraph(cluster)
        <RoleGraph 3 nodes, 0 pods>
    """

    _stage_type = RoleStage


class MetadataView(LivePicture):
    """Shows the labels and annotations of each object. It takes the arguments of `LivePicture`.

    Example:
        >>> cluster = Cluster()
        >>> _ = cluster.kubectl("create deployment web --image=nginx:1.27")
        >>> _ = cluster.kubectl("annotate deployment web example.com/owner=storefront")
        >>> MetadataView(cluster)
        <MetadataView 3 nodes, 1 pod>
    """

    _stage_type = MetadataStage
