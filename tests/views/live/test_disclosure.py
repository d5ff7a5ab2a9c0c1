"""No picture names the cause in a task that is about finding it."""

import html
import re
from collections.abc import Iterator

import pytest

from k8scourse import Cluster
from k8scourse.analysis.reasons.words import plain, with_causes, word
from k8scourse.analysis.system_objects import is_system
from k8scourse.authoring.help_validation import fault_variants
from k8scourse.content.loader import find_task, task_ids
from k8scourse.course import Attempt
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.shell.process_record import ShownField
from k8scourse.views.live.diagram import Arrow, Box, Dots, Entry, Meter, Rect, Row, Tags, diagram_scene
from k8scourse.views.live.disclosure import SymptomsOnly
from k8scourse.views.live.object_keys import key_of
from k8scourse.views.live.placed import Wire, placed_scene
from k8scourse.views.live.scene import Badge, Caption, Card, Note, Scene
from k8scourse.views.live.wording import Event
from k8scourse.widgets.live_picture import FIELDS
from k8scourse.widgets.panels import PANELS, LivePanel, find_panels
from tests.support.views.building import (
    arrow_styles,
    box_named,
    lines_of,
)

SETTINGS = [field for field in FIELDS if field not in ("namespaces", "strangers")]
PICTURES = ["+".join([title, *SETTINGS]) for title, panel in PANELS.items() if isinstance(panel, LivePanel)]
TASKS = [task for task in map(find_task, task_ids()) if task.policy.hides_faults]


def objects_of(cluster: Cluster) -> dict[str, Object]:
    objects = {}
    for resource in cluster.view.registry:
        objects |= {key_of(obj): obj for obj in cluster.view.informers.list(resource.group_resource)}
    return objects


def repaired_values(broken: Cluster, repaired: Cluster) -> Iterator[str]:
    """Yield the settings that the repair changes, except for small numbers and names, which any picture has."""
    before = objects_of(broken)
    after = objects_of(repaired)
    names = {"User", "Group", *broken.control.image_builder.names}
    for obj in before.values():
        names |= {obj["kind"], obj["metadata"]["name"]}
        names |= {container["name"] for container in get_path(obj, "spec.containers") or ()}
    for key, obj in before.items():
        if key not in after or is_system(obj) or controller_of(obj) or obj["kind"] in ("Event", "Endpoints", "Lease"):
            continue
        for owner in obj["metadata"].get("ownerReferences") or ():
            yield f"owned by {owner['kind']} {owner['name']}"
        for path, value in all_fields(obj):
            is_setting = path[0] not in ("status", "metadata") or path[1:2] in (("labels",), ("annotations",))
            is_distinctive = isinstance(value, str | int) and len(str(value)) > 2 and str(value) not in names
            if is_setting and path[-1] != "uid" and is_distinctive and value != get_path(after[key], path):
                yield str(value)


def recorded_causes(cluster: Cluster) -> Iterator[str]:
    reasons = cluster.view.journal.all_open(cluster.now)
    reasons += [visit.why for visit in cluster.view.visits(cluster.now) if visit.why]
    for reason in reasons:
        yield from (plain(word(link).cause) for link in with_causes(reason))
    yield cluster.view.api_problem


def shown_by_pictures(cluster: Cluster, *, hides_causes: bool) -> dict[str, str]:
    """Return the words of each picture while the fault strikes again: its frames, tooltips, captions and details."""
    pictures = {title: panel(cluster) for title, panel in find_panels(PICTURES, hides_causes=hides_causes).items()}
    for picture in pictures.values():
        picture.stop_updates()
    cluster.shell("kubectl delete pods -A -l app; sleep 30")
    shown = {}
    for title, picture in pictures.items():
        picture.refresh()
        parts = [picture.describe()]
        for frame in (*picture.story, picture.present):
            parts += [frame["scene"], frame["heading"], frame.get("caption", "")]
            parts += re.findall(' title="([^"]*)"', frame["scene"])
        for key in re.findall('data-key="([^/"][^"]*)"', picture.present["scene"]):
            parts.append(picture.message_handlers()["details"]({"key": html.unescape(key)})["html"])
        shown[title] = html.unescape(re.sub("<.*?>", "", "\n".join(parts)))
        picture.close()
    return shown


def leaks(attempt: Attempt, *, hides_causes: bool) -> set[tuple[str, str]]:
    broken = attempt.cluster.fork()
    attempt.apply_solution()
    causes = {*repaired_values(broken, attempt.cluster), *recorded_causes(broken)}
    shown = shown_by_pictures(broken, hides_causes=hides_causes)
    causes = {
        cause.replace("`", "") for cause in (*causes, *recorded_causes(broken)) if cause not in attempt.instance.text
    }
    found = set()
    for title, picture in shown.items():
        text = picture.replace(SymptomsOnly.remark, "")  # It is the same for every fault.
        found |= {(title, cause) for cause in causes if re.search(rf"(?<!\w){re.escape(cause)}(?!\w)", text)}
    return found


@pytest.mark.slow
@pytest.mark.parametrize("name", [task.id for task in TASKS])
def test_no_picture_shows_the_cause_of_any_fault(name: str, tmp_path) -> None:
    task = find_task(name)
    for variant in fault_variants(task) or [task.variant("any")]:
        assert leaks(Attempt(task, variant, tmp_path), hides_causes=task.policy.pictures_hide_causes) == set()


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["concepts/ready-but-refused", "taints/prints-have-stopped", "garbage-collection/deleted-with-the-preview"]
)
def test_the_same_pictures_show_the_cause_if_it_is_not_hidden(name: str, tmp_path) -> None:
    assert leaks(Attempt.open(name, tmp_path), hides_causes=False)


def test_a_card_keeps_its_symptoms_and_loses_everything_else():
    causes = {
        "aside": "cause",
        "notes": ["cause"],
        "tags": ["cause"],
        "details": ["cause"],
        "finding": "failing",
        "is_strained": True,
    }
    replica = Card(
        "Pod/default/web",
        "1",
        "Pod",
        "web",
        "unready",
        "Not ready",
        ["1 restart"],
        badges=[Badge("cause", 1, True)],
        **causes,
    )
    owner = Card(
        "Job/default/a",
        "2",
        "Job",
        "a",
        badges=[Badge("", 2, True), Badge("", -1, False)],
        links=[("x", "owns"), ("y", "uses")],
    )
    telling = [
        Card(f"{kind}/default/cause", "3", kind, "cause") for kind in ("Request", "Queue", "PodDisruptionBudget")
    ]
    group = Card("Node//n1", "4", "Node", "n1", members=[None, replica, *telling])
    scene = SymptomsOnly().scene(
        Scene(nodes=[group], owners=[owner, *telling], legend={"none": "cause", "size": "size"})
    )
    assert lines_of(scene) == ["Node n1", "  Pod web: Not ready, 1 restart", "Job a"]
    assert "'cause'" not in repr(scene)
    _, shown = scene.nodes[0].members
    assert (shown.state, shown.finding, shown.is_strained) == ("unready", None, False)
    assert ([badge.color for badge in scene.owners[0].badges], scene.owners[0].links) == ([0, -1], [("y", "uses")])
    assert scene.legend == {"size": "size"}


@pytest.mark.parametrize(
    ("key", "state", "text"),
    [
        ("Pod/default/web", "failing", "web: Down, 2 waiting, labels a=1"),
        ("ScaledObject/default/web", "plain", "web: 2 waiting, labels a=1"),
        ("Program//kube-scheduler", "plain", "web: 2 waiting"),
    ],
)
def test_a_box_shows_its_status_unless_that_is_the_cause(key, state, text):
    rows = [
        Row("Down", style="status"),
        Row("cause"),
        Meter("cause", 1),
        Entry("cause", ""),
        Dots(2, "2 waiting"),
        Tags("labels", {"a=1": ["metadata.labels.a"], "b=2": ["metadata.labels.b"]}),
    ]
    box = Box(key, "web", aside="cause", rows=rows, state="failing", note=Note("web", ["cause"], ""))
    parts = [
        Box("//group", "", members=[box]),
        Box("b", "cause", shape="source"),
        Arrow("source", "down"),
        Arrow("read", "up", "cause", "broken"),
        Arrow("serve", "up", style="flow"),
    ]
    disclosure = SymptomsOnly()
    disclosure.shown = frozenset(
        ShownField(f"{kind}/default/web", "metadata.labels.a") for kind in ("Pod", "ScaledObject")
    )
    scene = disclosure.scene(diagram_scene("any", parts))
    assert (lines_of(scene), box_named(scene, "web").state) == ([text], state)
    assert arrow_styles(scene) == {"read": "plain", "serve": "flow"}
    assert "cause" not in scene.figure.notes[key].details


def test_a_finding_is_hidden_with_the_wire_that_leads_to_it():
    missing = Box("a", "a", at=Rect(10, 10, 10, 10), is_finding=True)
    other = Wire("other", [(0, 0), (50, 50)])
    scene = placed_scene("any", [missing, Wire("loose", [(0, 0), missing.at.left]), other])
    assert SymptomsOnly().scene(scene).figure.parts == [other]


def test_a_caption_loses_its_cause_and_a_finding_is_not_told():
    disclosure = SymptomsOnly()
    assert disclosure.told(Caption("It fails.", cause="A typo.")) == Caption("It fails.")
    assert disclosure.told(Caption("A typo.", is_finding=True)) is None
    assert disclosure.told(Event("You changed {}.", "it", "PodDisruptionBudget/default/web")) is None
    assert disclosure.traffic({"trouble": {"a": "b"}, "blame": "c", "failed": 1}) == {
        "trouble": {},
        "blame": "",
        "failed": 1,
    }
