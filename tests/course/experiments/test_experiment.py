"""Experiments with files that no control offers. Their own files state the answers for the settings."""

import re
from collections.abc import Sequence

import pytest

from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import experiment_ids, find_experiment, task_ids
from k8scourse.course.experiments.experiment import Experiment
from k8scourse.course.experiments.question import Outcome
from k8scourse.views.live.shop import count_orders


def test_each_of_the_ten_topics_opens_with_an_experiment_that_is_not_counted() -> None:
    opening = [chapter.pages[0].experiment for chapter in course_outline().chapters[:10]]
    assert sorted(opening) == experiment_ids()
    assert set(opening).isdisjoint(task_ids())


@pytest.fixture
def shop() -> Experiment:
    return Experiment(find_experiment("concepts/stay-open"))


def edited(name: str, setting: list[int], *replacements: tuple[str, str]) -> tuple[str, Sequence[Outcome]]:
    experiment = Experiment(find_experiment(name))
    text = experiment.text_with(setting)
    for old, new in replacements:
        assert old in text
        text = text.replace(old, new)
    return text, experiment.play(text).outcomes


def line_of(text: str, part: str) -> str:
    return f"**Line {len(text[: text.index(part) + 1].splitlines())}:**"


@pytest.mark.slow
def test_an_event_that_cannot_take_place_is_not_played_and_says_why() -> None:
    text, outcomes = edited("storage/three-accidents", [2, 1], ("claimName: pictures", "claimName: photos"))
    for outcome in outcomes:
        assert (outcome.is_met, len(outcome.moments)) == (None, 1)
        assert outcome.sentence.startswith(line_of(text, "claimName"))
        assert "photos" in outcome.sentence


def test_of_two_edits_the_one_that_decides_is_named() -> None:
    harmless = ("replicas: 1", "replicas: 1\n  revisionHistoryLimit: 3")
    wrong_key = ("        - key: printing", "        - key: printer")
    text, (kept_out, let_in) = edited("taints/keep-the-gpu", [2, 1, 1], harmless, wrong_key)
    assert (kept_out.is_met, let_in.is_met) == (True, False)
    assert "Line" not in kept_out.sentence
    assert let_in.sentence.startswith(line_of(text, "key: printer"))
    assert "printing:NoExecute" in let_in.sentence


def test_a_value_that_fails_like_its_nearest_option_still_gets_its_line() -> None:
    text, outcomes = edited("rbac/release-without-passwords", [1, 0, 2], ("[get, list]", "[get]"))
    assert [outcome.is_met for outcome in outcomes] == [True, False, True]
    assert outcomes[1].sentence.startswith(line_of(text, "[get]"))


def test_the_picture_ends_on_the_request_that_refutes_the_claim() -> None:
    _, outcomes = edited("rbac/release-without-passwords", [1, 2, 2], ("[get, patch]", "[get, patch, delete]"))
    last = outcomes[2].moments[-1].cluster.view.access_checks[-1]
    assert (outcomes[2].is_met, last.allowed, last.info.verb) == (False, True, "delete")


def test_the_picture_ends_on_a_stranger_whom_a_wide_range_lets_in() -> None:
    _, (strangers, _) = edited("annotations/who-reads-it", [2, 0], ("192.0.2.0/24", "192.0.0.0/16"))
    clusters = [moment.cluster for moment in strangers.moments[-2:]]
    assert [cluster.view.visits(cluster.now)[0].code for cluster in clusters] == [403, 200]


def test_the_objects_that_decide_an_answer_are_marked() -> None:
    _, (outcome, _) = edited("taints/keep-the-gpu", [1, 0, 0])
    [key] = outcome.marked
    pod = outcome.moments[-1].cluster.get("pods", key.removeprefix("Pod/default/"))
    assert (pod["metadata"]["labels"]["app"], pod["spec"]["nodeName"]) == ("web", "gpu")


@pytest.mark.parametrize("name", experiment_ids())
def test_comments_and_empty_lines_are_no_edits(name: str) -> None:
    experiment = Experiment(find_experiment(name))
    text = experiment.text_with([len(control.labels) - 1 for control in experiment.controls])
    ending = "\n" if experiment.path.endswith("Dockerfile") else "  # beside\n"
    assert experiment.file.edits_in(text.replace("\n", f"{ending}\n# below\n")) == []


def test_the_order_of_a_dockerfiles_lines_is_an_edit() -> None:
    moves = ("USER 10001\n", ""), ("WORKDIR", "USER 10001\nWORKDIR")
    _, outcomes = edited("distroless-images/what-an-intruder-finds", [2, 1, 1], *moves)
    assert outcomes[2].is_met is False, "WORKDIR gives its folder to the user"
    assert "runs as `root`" not in outcomes[2].sentence


@pytest.mark.parametrize("setting", ["1", "1,2", "-1,0", "0,0,0", "a,b"])
def test_a_setting_from_a_link_must_exist(shop: Experiment, setting: str) -> None:
    assert shop.file.parse_setting("3,1") == (3, 1)
    with pytest.raises(ValueError, match="3,1"):
        shop.file.parse_setting(setting)


@pytest.mark.parametrize("name", ["concepts/stay-open", "distroless-images/what-an-intruder-finds"])
def test_an_image_that_is_only_assumed_to_work_gets_no_verdict(name: str) -> None:
    experiment = Experiment(find_experiment(name))
    result = experiment.play(re.sub(r"(FROM|image:) \S+", r"\1 example.com/mine:1", experiment.text))
    assert {outcome.is_met for outcome in result.outcomes} == {None}
    assert "`example.com/mine:1` is only assumed" in result.outcomes[0].sentence


def test_a_rejected_text_is_not_played_and_leaves_nothing_behind(shop: Experiment) -> None:
    revision = shop.start.revision
    result = shop.play(shop.text.replace("replicas:", "replica:"))
    assert not result.outcomes
    assert "spec.replica" in result.problem
    assert shop.start.revision == revision


@pytest.mark.slow
@pytest.mark.parametrize("option", [1, 2])
def test_a_queue_that_misses_the_goal_is_measured_to_its_end(option: int) -> None:
    experiment = Experiment(find_experiment("event-driven-scaling/the-sale"))
    outcome = experiment.play(experiment.text_with([option, 0, 2])).outcomes[0]
    text, curve, later = outcome.measurement or ("", None, ())
    assert curve is not None
    assert curve.values[:31] == [60] * 31, "nothing is printed before the next poll"
    assert curve.values[curve.ends] > curve.values[-1] == 0
    assert count_orders(later[-1].cluster) == (0, 60)
    assert text == f"{len(curve.values) - 1} s"


@pytest.mark.slow
@pytest.mark.parametrize("setting", [[0, 0, 3], [2, 0, 2], [3, 2, 0]])
def test_the_last_caption_of_a_late_sale_has_the_measured_time(setting: list[int]) -> None:
    _, (sale, _) = edited("event-driven-scaling/the-sale", setting)
    assert sale.measurement is not None
    assert count_orders(sale.moments[-1].cluster) == (0, 60)
    assert re.findall(r"\d+", sale.moments[-1].caption) == re.findall(r"\d+", sale.measurement.text)


def test_a_reason_for_a_setting_outlasts_a_comment_but_no_edit() -> None:
    name = "etcd/how-many-may-fail"
    _, (single, _) = edited(name, [0, 0], ("leader=1", "leader=1  # mine"))
    assert single.sentence.startswith("The only machine")
    _, (crowded, _) = edited(name, [0, 0], ("raft transfer", "raft spawn 2; raft transfer"))
    assert crowded.is_met is False
    assert "only machine" not in crowded.sentence


@pytest.mark.slow
def test_a_long_script_runs_to_its_end() -> None:
    _, outcomes = edited("etcd/how-many-may-fail", [4, 0], ("machines=5", "machines=20"))
    assert [outcome.is_met for outcome in outcomes] == [True, True]


@pytest.mark.parametrize(
    ("name", "setting", "old", "new", "cause"),
    [
        ("storage/three-accidents", [2, 1], "/data}", "/data, readOnly: true}", "Read-only file system"),
        (
            "annotations/who-reads-it",
            [2, 0],
            "ns:\n",
            "ns:\n    nginx.ingress.kubernetes.io/rewrite-target: /x\n",
            "`/x`",
        ),
        (
            "taints/keep-the-gpu",
            [2, 1, 1],
            "  containers:",
            "  nodeName: ordinary\n      containers:",
            "`spec.nodeName`",
        ),
        ("network-policies/stop-the-intruder", [2, 3], "[Egress]", "[Ingress, Egress]", "allows the visitors"),
    ],
)
def test_the_reason_after_an_edit_gives_the_cause_without_generated_names(name, setting, old, new, cause) -> None:
    _, outcomes = edited(name, setting, (old, new))
    assert cause in outcomes[-1].sentence
    assert not re.search(r"-[a-z0-9]{8,10}-[a-z0-9]{5}|10\.244\.", outcomes[-1].sentence)


def test_the_node_with_the_gpu_offers_it_as_a_resource() -> None:
    request = ("args: [worker]", "args: [worker]\n          resources: {limits: {nvidia.com/gpu: 1}}")
    _, outcomes = edited("taints/keep-the-gpu", [2, 1, 0], request)
    assert [outcome.is_met for outcome in outcomes] == [True, True]
