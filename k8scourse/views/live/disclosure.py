"""What a picture may show. This is the only module that hides causes from a learner who is to find them.

A scene builder always builds its whole scene and story. Both pass through a `Disclosure` before they are drawn.
`SymptomsOnly` copies what it knows to be a symptom, so a new field or style of row is hidden until it is listed here.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import accumulate
from typing import Any, TypeVar

from k8scourse.kube.shell.process_record import LOG, WHOLE_OBJECT, ShownField
from k8scourse.messages.picture import Traffic
from k8scourse.views.live.diagram import Arrow, Box, Dots, Line, Members, Row, Tags
from k8scourse.views.live.object_keys import BUDGET, actor_key
from k8scourse.views.live.placed import Part, Wire
from k8scourse.views.live.scene import ASSUMED, Caption, Card, Scene
from k8scourse.views.live.wording import Event

Told = TypeVar("Told", Caption, Event)
Explanation = tuple[Sequence[str], Sequence[str]]
"""Paragraphs about an object, and the commands that confirm them."""

AUTHORED = "authored"
"""In place of a field, marks an object that the learner wrote. It is drawn, but without notes on what is wrong."""

_NO_DETAILS = ("Finding the cause is part of this task.",)
_TELLING_KEYS = (f"{BUDGET}/", "Queue/")
_TELLING_SHAPES = ("source", "list", "place")
"""Such a card or box says where to look, merely by being drawn."""
_SUSPECTS = (
    *("ScaledObject/", "HorizontalPodAutoscaler/", "File/"),
    *map(actor_key, ("etcd", "kube-scheduler", "kube-controller-manager")),
)
"""The keys of the boxes whose own state is the cause of symptoms elsewhere."""
_OPEN_ROWS = {"keys": ("code", "new", "gone"), "file": ("text",), "shared": ("text",)}
"""The styles of the rows that a shape shows besides its status."""
_OPEN_LEGENDS = (ASSUMED, "size", "total")


class Disclosure:
    """Shows everything.

    Attributes:
        remark: What to say above the picture.
        shown: The parts of objects that the learner has written, or that commands have put out.
    """

    remark = ""
    shown: frozenset[ShownField] = frozenset()

    def scene(self, scene: Scene) -> Scene:
        """Return the part of a scene that may be drawn."""
        return scene

    def told(self, caption: Told) -> Told | None:
        """Return the part of a caption that may be told, if any."""
        return caption

    def traffic(self, traffic: Traffic) -> Traffic:
        """Return what may be shown of the visitors' requests."""
        return traffic

    def explanation(self, explain: Callable[[], Explanation]) -> Explanation:
        """Return what may be said about the object that the learner has selected."""
        return explain()


class SymptomsOnly(Disclosure):
    """Shows names and states, and those settings that the learner has written or looked up."""

    remark = "The live view hides settings here. Look them up with commands."

    def scene(self, scene: Scene) -> Scene:
        if scene.from_outside:
            return scene.from_outside(self._knows)
        if scene.without_unseen:
            scene = scene.without_unseen(self._knows)
        if scene.figure and scene.figure.with_parts:
            return scene.figure.with_parts(list(self._parts(scene.figure.parts)))
        return Scene(
            routes=self._cards(scene.routes),
            services=self._cards(scene.services),
            nodes=self._cards(scene.nodes),
            owners=self._cards(scene.owners),
            unscheduled=self._cards(scene.unscheduled),
            data=self._cards(scene.data),
            levels=list(map(self._cards, scene.levels)),
            hint=scene.hint,
            flows=scene.flows,
            legend={style: text for style, text in scene.legend.items() if style in _OPEN_LEGENDS},
            figure=scene.figure,
            style=scene.style,
            labels_pods=scene.labels_pods,
        )

    def told(self, caption: Told) -> Told | None:
        is_telling = isinstance(caption, Event) and caption.key.startswith(_TELLING_KEYS)
        return None if caption.is_finding or is_telling else caption._replace(cause="")

    def traffic(self, traffic: Traffic) -> Traffic:
        return {**traffic, "trouble": {}, "blame": ""}

    def explanation(self, explain: Callable[[], Explanation]) -> Explanation:
        return _NO_DETAILS, ()

    def _known(self, key: str, texts: Iterable[str], sources: Mapping[str, Sequence[str]]) -> list[str]:
        """Return those texts about an object for which a command has put out one of their *sources*."""
        return [text for text in texts if any(self._was_shown(key, path) for path in sources.get(text, ()))]

    def _knows(self, key: str, path: str) -> bool:
        return ShownField(key, AUTHORED) in self.shown or self._was_shown(key, path)

    def _was_shown(self, key: str, path: str) -> bool:
        enclosing = [path] if path == LOG else [WHOLE_OBJECT, *accumulate(path.split("."), "{}.{}".format)]
        return any(ShownField(key, outer) in self.shown for outer in enclosing)

    def _cards(self, cards: Iterable[Card]) -> list[Card]:
        return [self._card(card) for card in cards if not _is_telling(card)]

    def _card(self, card: Card) -> Card:
        members = card.members
        if members is not None:
            members = [member and self._card(member) for member in members if not (member and _is_telling(member))]
        # The badges of a Pod and of its owner tell its image and its template.
        badges = () if card.kind == "Pod" else card.badges
        if any(style == "owns" for _, style in card.links):
            badges = [replace(badge, color=min(badge.color, 0)) for badge in badges]
        return Card(
            card.key,
            card.uid,
            card.kind,
            card.label,
            card.state,
            card.status,
            readings=card.readings,
            notes=self._known(card.key, card.notes, card.sources),
            tags=self._known(card.key, card.tags, card.sources),
            badges=badges,
            links=[(key, style) for key, style in card.links if style != "owns"],
            members=members,
            meter=card.meter,
            is_assumed=card.is_assumed,
            details=_NO_DETAILS,
            command=card.command,
        )

    def _parts(self, parts: Sequence[Part | Arrow]) -> Iterator[Any]:
        omitted = [
            part for part in parts if isinstance(part, Box) and (part.is_finding or part.shape in _TELLING_SHAPES)
        ]
        loose_ends = {box.at.left for box in omitted if box.at}
        for part in parts:
            if isinstance(part, Box):
                yield from [] if part in omitted else [self._box(part)]
            elif isinstance(part, Arrow):
                if part.area not in _TELLING_SHAPES:
                    yield Arrow(part.area, part.direction, style="flow" if part.style == "flow" else "plain")
            elif not (isinstance(part, Wire) and (part.style == "setting" or part.points[-1] in loose_ends)):
                yield part

    def _box(self, box: Box) -> Box:
        if box.key.startswith(_TELLING_KEYS):
            # Other objects refer to it by its name, which is also in its key and its command.
            box = replace(box, key=f"/{box.kind}", name=box.kind, kind="", note=None)
        is_suspect = box.key.startswith(_SUSPECTS)
        styles = _OPEN_ROWS.get(box.shape, ()) + (() if is_suspect else ("status",))
        return Box(
            box.key,
            box.name,
            box.area,
            box.kind,
            aside="" if box.members is None else box.aside,
            rows=list(self._rows(box, styles)),
            state="plain" if is_suspect else box.state,
            shape=box.shape,
            members=box.members and list(self._parts(box.members)),
            note=box.note and box.note._replace(details=_NO_DETAILS),
            at=box.at,
            uid=box.uid,
            relation=box.relation,
        )

    def _rows(self, box: Box, styles: Sequence[str]) -> Iterator[Line]:
        if box.shape == "disk" and box.state != "terminating":
            yield Row("contents unknown", style="unknown")  # Also if it is empty, which may be the cause.
        for row in box.rows:
            if isinstance(row, Dots | Members) or (isinstance(row, Row) and row.style in styles):
                yield row
            elif isinstance(row, Tags) and (printed := self._known(box.key, row.terms, row.terms)):
                yield Tags(row.title, {term: row.terms[term] for term in printed})


def _is_telling(card: Card) -> bool:
    return card.kind == "Request" or card.key.startswith(_TELLING_KEYS)


EVERYTHING = Disclosure()
