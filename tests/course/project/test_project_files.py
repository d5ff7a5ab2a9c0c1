"""The project: the learner's own files pass from milestone to milestone, and only files count."""

import json
import re
import zipfile
from pathlib import Path

import pytest

from k8scourse.content.loader import find_task, load_solution
from k8scourse.course import Attempt
from k8scourse.course.project.project_files import project_files

FRONT_PAGE = load_solution(find_task("project/front-page")).as_written["files"]["shop/web.yaml"]
OWN_FRONT_PAGE = FRONT_PAGE.replace("replicas: 2", "replicas: 3")


def solve(attempt: Attempt, **changes: str) -> None:
    solution = load_solution(attempt.task).as_written
    for path, text in solution["files"].items():
        attempt.write(path, changes.get(Path(path).stem, text))
    attempt.run(solution["run"])
    assert attempt.check().complete


@pytest.mark.slow
def test_the_next_milestone_starts_with_the_learners_files_even_if_it_was_opened_before(tmp_path: Path) -> None:
    assert "reference files" in Attempt.open("project/safe-updates", tmp_path).notices[0]
    solve(Attempt.open("project/front-page", tmp_path), web=OWN_FRONT_PAGE)
    attempt = Attempt.open("project/safe-updates", tmp_path)
    assert attempt.notices == []
    attempt.run("sleep 30")
    assert attempt.cluster.get("deployment", "web", namespace="shop")["status"]["readyReplicas"] == 3
    attempt.run("course import --reference")
    assert attempt.session.files.texts()["shop/web.yaml"] == FRONT_PAGE
    attempt.undo()
    assert attempt.session.files.texts()["shop/web.yaml"] == OWN_FRONT_PAGE


@pytest.mark.slow
def test_a_skipped_milestone_adds_reference_files_and_work_fixes_the_starting_files(tmp_path: Path) -> None:
    first = Attempt.open("project/albums", tmp_path)
    own = "# Ada's\n" + load_solution(first.task).as_written["files"]["shop/web.yaml"]
    solve(first, web=own)
    attempt = Attempt.open("project/settings", tmp_path)
    assert "shop.example" in attempt.notices[0]
    attempt.write("shop/settings.yaml", "# Mine\n")
    first.write("shop/web.yaml", "# Changed later\n")
    files = Attempt.open("project/settings", tmp_path).session.files.texts()
    assert (files["shop/web.yaml"], files["shop/settings.yaml"]) == (own, "# Mine\n")


def test_a_workload_that_only_tries_something_is_not_expected_in_a_file(tmp_path: Path) -> None:
    attempt = Attempt.open("project/front-page", tmp_path)
    attempt.run("kubectl run probe --image=nginx:1.27; kubectl create deployment trial --image=nginx:1.27")
    assert not attempt.session.changes_outside()
    attempt.run("kubectl run web --image=nginx:1.27")
    assert [command for _, command in attempt.session.changes_outside()] == ["kubectl run web --image=nginx:1.27"]


@pytest.mark.slow
def test_a_change_that_is_not_in_a_file_does_not_count_and_the_check_says_so(tmp_path: Path) -> None:
    attempt = Attempt.open("project/staff-page", tmp_path)
    attempt.run("kubectl annotate deployment web shop.example/on-call=ada@shop.example")
    report = attempt.run("course check").stdout
    assert "0 of 5 goals" in report
    assert "counts only if it is also in a file" in report
    assert "still hold. (not checked yet)" in report
    report = attempt.run("kubectl get service web -o yaml | tee saved.yaml > shop/saved.yaml; course check").stdout
    assert "`shop/saved.yaml` has fields that the cluster added" in report
    assert "`saved.yaml` is outside" in report


@pytest.mark.slow
def test_breaking_an_earlier_milestone_fails_a_goal_even_before_the_file_is_applied(tmp_path: Path) -> None:
    attempt = Attempt.open("project/routing", tmp_path)
    solve(attempt)
    attempt.write("shop/web.yaml", attempt.session.files.texts()["shop/web.yaml"].replace("/readyz", "/healthz"))
    report = attempt.run("course check").stdout
    assert "2 of 3 goals" in report
    assert "This no longer holds: No request fails" in report


def test_a_mistake_is_located_even_if_only_the_file_still_has_it(tmp_path: Path) -> None:
    attempt = Attempt.open("project/front-page", tmp_path)
    attempt.write("shop/web.yaml", FRONT_PAGE.replace("replicas: 2", "replicas: 1"))
    for command in ("apply -f shop/", "scale deploy/web --replicas=2"):
        assert re.search(
            r"shop/web.yaml, line \d+: `replicas: 1", attempt.run(f"kubectl {command}; course check").stdout
        )


@pytest.mark.slow
def test_a_missing_object_is_not_given_a_name_that_the_learner_may_choose(tmp_path: Path) -> None:
    attempt = Attempt.open("project/policies", tmp_path)
    default_deny = load_solution(attempt.task).as_written["files"]["shop/policies.yaml"].partition("---")[0]
    attempt.write("shop/policies.yaml", default_deny)
    report = attempt.run("kubectl apply -f shop/ > /dev/null; course check").stdout
    assert "1 of 5 goals" in report
    assert set(re.findall(r"NetworkPolicy `?([\w-]+)`", report)) <= {"default-deny"}


def test_a_rejected_file_is_named_while_the_goals_that_need_it_fail(tmp_path: Path) -> None:
    attempt = Attempt.open("project/front-page", tmp_path)
    attempt.write("shop/web.yaml", FRONT_PAGE.replace("replicas", "replikas"))
    assert "replikas" in attempt.run("course check").stdout


def test_a_file_that_fails_to_apply_fails_a_goal_even_if_the_shop_works(tmp_path: Path) -> None:
    attempt = Attempt.open("project/front-page", tmp_path)
    attempt.write("shop/web.yaml", FRONT_PAGE)
    attempt.write("shop/extra.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: Not_Valid}\n")
    report = attempt.run("course check").stdout
    assert "2 of 3 goals" in report
    assert "shop/extra.yaml, line 3" in report


def test_a_file_with_an_unportable_name_is_reported_wherever_it_is_left_out(tmp_path: Path) -> None:
    attempt = Attempt.open("project/front-page", tmp_path)
    attempt.write("shop/web.yaml", FRONT_PAGE)
    attempt.write("shop/aux.yaml", "# Windows reserves this name.\n")
    assert "shop/aux.yaml" in attempt.run("course check").stdout
    assert "shop/aux.yaml" in attempt.run("course export").stdout
    assert "shop/aux.yaml" in Attempt.open("project/safe-updates", tmp_path).notices[0]


def test_an_export_never_replaces_an_earlier_one(tmp_path: Path) -> None:
    attempt = Attempt.open("project/front-page", tmp_path)
    for text in ("first", "second"):
        attempt.write("shop/web.yaml", text)
        attempt.run("touch notes.txt; course export")
    Attempt.open("project/front-page", tmp_path)
    saved = {
        path.relative_to(tmp_path).as_posix(): path.read_text() for path in tmp_path.glob("photo-shop*/shop/web.*")
    }
    assert saved == {"photo-shop/shop/web.yaml": "first", "photo-shop-2/shop/web.yaml": "second"}
    assert not list(tmp_path.glob("photo-shop*/**/notes.txt"))
    assert zipfile.Path(tmp_path / "photo-shop-2.zip", "photo-shop/shop/web.yaml").read_text() == "second"


@pytest.mark.parametrize("path", ["../x", "shop/../../x", "/shop/x", "shop//x", "shop/CON", "shop", "shop/a/b"])
def test_a_hostile_path_in_saved_work_is_left_out(path: str, tmp_path: Path) -> None:
    files = {"shop/a": "1", path: "2"}
    assert project_files(find_task("project/safe-updates"), files).get(path) is None
    folder = tmp_path / "my-work"
    (folder / "project").mkdir(parents=True)
    (folder / "progress.json").write_text(json.dumps({"project/front-page": {"solved": True}}))
    (folder / "project/front-page.files.json").write_text(json.dumps(files))
    assert path not in Attempt.open("project/safe-updates", tmp_path).session.files.texts()
