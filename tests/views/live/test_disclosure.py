"""No picture names the cause in a task that is about finding it."""

from __future__ import annotations

import html
import re
from collections.abc import Iterator

import pytest

from k8scourse import Cluster
from k8scourse.analysis.reasons.words import plain, with_causes, word
from k8scourse.analysis.system_objects import is_system
from k8scourse.course import Attempt
from k8scourse.course.authoring.help_validation import fault_variants
from k8scourse.course.loader import find_task, task_ids
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.views.live.disclosure import SymptomsOnly
from k8scourse.views.live.scene import key_of
from k8scourse.widgets.panels import FIELDS, PANELS, LivePanel, find_panels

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
