"""The finale rewards each protective setting of the reference, and neither luck nor waste."""

import pytest
import yaml

from k8scourse.checking.starting_state import deployed_state
from k8scourse.content.loader import find_task
from k8scourse.course.project.finale_report import figures, play_all, play_of, reference_files
from k8scourse.kube.machinery.fieldpath import set_path

FINALE = find_task("project/finale")
FILES = reference_files(FINALE)
POD = "spec.template.spec"
TEMPORARY = [{"name": "data", "emptyDir": {}}]
SPREAD = {"maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}

pytestmark = pytest.mark.slow


def changed(name, fields):
    """Return a file with only its Deployment, in which *fields* are replaced."""
    path = f"shop/{name}.yaml"
    deployment = next(yaml.safe_load_all(FILES[path]))
    for field, value in fields.items():
        deployment = set_path(deployment, field, value)
    return {path: yaml.safe_dump(deployment)}


def spread(when_unsatisfiable):
    constraints = [{**SPREAD, "whenUnsatisfiable": when_unsatisfiable}]
    return changed("web", {f"{POD}.affinity": None, f"{POD}.topologySpreadConstraints": constraints})


WEAKENED = {
    "probe": (changed("web", {f"{POD}.containers[0].readinessProbe": None}), "Releases", "Failed requests, releases"),
    "hook": (changed("web", {f"{POD}.containers[0].lifecycle": None}), "Releases", "Failed requests, releases"),
    "albums' hook": (
        changed("albums", {f"{POD}.containers[0].lifecycle": None}),
        "Releases",
        "Failed requests, releases",
    ),
    "spreading": (changed("web", {f"{POD}.affinity": None}), "Node failure", "Failed requests, node failure"),
    "required spreading": (spread("ScheduleAnyway"), "Node failure", "Failed requests, node failure"),
    "orders claim": (changed("redis", {f"{POD}.volumes": TEMPORARY}), "Node failure", "Orders lost"),
    "pictures claim": (changed("albums", {f"{POD}.volumes": TEMPORARY}), "Node failure", "Pictures lost"),
    "policies": ({"shop/policies.yaml": ""}, "Intruder", "The intruder reached"),
    "token": (changed("web", {f"{POD}.automountServiceAccountToken": True}), "Intruder", "The intruder reached"),
    "scaling up": (changed("worker", {}), "Sale", "Average wait in the sale"),
    "scaling down": (changed("worker", {"spec.replicas": 6}), "Sale", "Pod hours in the sale"),
}


@pytest.fixture(scope="module")
def reference():
    return play_all(FINALE, FILES)


@pytest.mark.parametrize("setting", WEAKENED)
def test_removing_a_protective_setting_fails_its_drill_and_marks_its_row(reference, setting):
    files, title, row = WEAKENED[setting]
    drill = play_of(FINALE).run(deployed_state(FINALE, FILES | files).cluster, title)
    assert drill.problems
    assert not reference[title].problems
    assert figures(reference | {title: drill})[row].is_missed
    assert not any(figure.is_missed for figure in figures(reference).values())


def test_a_hook_that_cannot_run_in_the_distroless_image_is_named():
    files = changed("web", {f"{POD}.containers[0].lifecycle.preStop": {"exec": {"command": ["sleep", "5"]}}})
    (problem,) = play_of(FINALE).run(deployed_state(FINALE, FILES | files).cluster, "Releases").problems
    assert problem.facts["has_failed_hook"]


def test_a_required_spread_constraint_is_as_good_as_anti_affinity():
    drills = play_all(FINALE, FILES | spread("DoNotSchedule"))
    assert not any(drill.problems for drill in drills.values())


def test_a_policy_that_also_closes_the_shop_does_not_pass_and_the_log_is_quoted():
    without_dns = {"shop/policies.yaml": FILES["shop/policies.yaml"].replace("port: 53", "port: 54")}
    (problem,) = play_of(FINALE).run(deployed_state(FINALE, FILES | without_dns).cluster, "Intruder").problems
    assert "name resolution" in problem.facts["line"]


def test_an_empty_folder_passes_no_drill():
    drills = play_all(FINALE, {})
    assert all(drill.problems for drill in drills.values())
    assert figures(drills)["Requests answered"].text == "0.0%"
