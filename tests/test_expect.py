"""The expectations of goals as Python functions."""

import inspect
import pickle
import sys
from pathlib import Path

import pytest
import yaml

from k8scourse import Cluster, expect
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.scenario.findings import FailedExpectation, ObjectMissing
from k8scourse.scenario.keywords import KEYWORDS
from tests.support.documents import fences

OFFERED = [word for word, record in KEYWORDS.items() if record.example and not record.is_action]
WEB = {"kind": "Deployment", "name": "web"}


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=nginx", check=True)
    return cluster


def test_the_documented_example_passes() -> None:
    [example] = fences((Path(__file__).parents[1] / "docs/keywords.md").read_text("utf-8"), "python")
    exec(example, {})


@pytest.mark.parametrize("word", OFFERED)
def test_the_example_in_a_docstring_fits_the_signature_and_reaches_a_verdict(word: str, cluster: Cluster) -> None:
    function = getattr(expect, word.replace(".", "_"))
    [call] = [line.strip() for line in function.__doc__.split("\n") if line.startswith("    expect.")]
    action = {"watch": {"url": "/api/v1/pods?watch=1", "for": "1s"}} if word == "watched" else {"etcd.member_list": {}}
    call = call.replace("of=...", f"of={action!r}").removeprefix(f"expect.{function.__name__}")
    bound = eval(f"bind{call}", {"bind": inspect.signature(function).bind, "cluster": cluster})
    start = {"start": cluster.fork()} if KEYWORDS[word].needs_start else {}
    before = cluster.revision, cluster.now
    try:
        function(*bound.args, **bound.kwargs, **start)
    except expect.ExpectationError as error:
        assert error.failure.expected.word == word
        assert not str(error)[0].islower()
    assert (cluster.revision, cluster.now) == before


def test_an_unmet_expectation_says_what_was_found(cluster: Cluster) -> None:
    with pytest.raises(AssertionError, match=r"^There is no Pod `db`\.$") as raised:
        expect.exists(cluster, kind="Pod", name="db")
    failure = raised.value.failure
    assert failure.expected == FailedExpectation("exists", {"kind": "Pod", "name": "db"})
    assert (failure.found, failure.about) == (ObjectMissing("Pod", "db"), ("Pod", "default", "db"))
    assert pickle.loads(pickle.dumps(raised.value)).failure == failure


def test_values_are_compared_as_in_a_goal(cluster: Cluster) -> None:
    cluster.kubectl("set resources deployment web --limits=memory=1Gi", check=True)
    path = "spec.template.spec.containers[0].resources.limits.memory"
    expect.field(cluster, **WEB, path=path, one_of=("1024Mi", "2Gi"))


def test_a_word_of_python_gets_an_underscore(cluster: Cluster) -> None:
    cluster.shell("kubectl run a --image=nginx; kubectl run b --image=nginx", check=True)
    expect.connect(cluster, from_="default/a", to="default/b", port=80, allowed=True)
    with pytest.raises(AssertionError, match="can connect"):
        expect.connect(cluster, from_="default/a", to="default/b", port=80, allowed=False)


@pytest.mark.parametrize(
    ("word", "arguments", "message"),
    [
        ("works", "{kind: Pod, nmae: p}", "expect.works: nmae: unknown key; did you mean name"),
        ("replicas", "{kind: Deployment, name: web, equals: '3'}", "equals: is the string .*; expected an integer"),
        ("kept", "{kind: Pod, selector: app=web}", "`start` is missing"),
        ("permissions", "{permitted: []}", "`start` is missing"),
        ("accepted", "{}", "`of` is missing"),
        ("accepted", "{of: {kubctl: get pods}}", "did you mean kubectl"),
        ("response", "{of: r}", "`of` must be the result of a command, or one action"),
    ],
)
def test_a_wrong_call_is_no_failed_assertion(word: str, arguments: str, message: str, cluster: Cluster) -> None:
    with pytest.raises(TypeError, match=message):
        getattr(expect, word)(cluster, **yaml.safe_load(arguments))


def test_the_static_site_needs_no_jsonschema(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as site:
        site.setattr(sys, "platform", "emscripten")
        site.setitem(sys.modules, "jsonschema", None)
        expect.all_ready(cluster, **WEB)
        with pytest.raises(TypeError, match="did you mean namespace"):
            expect.all_ready(cluster, **WEB, namespce="shop")


def test_a_fork_of_a_task_knows_its_starting_state(cluster: Cluster) -> None:
    answer = AnswerBackend(cluster).fork().cluster.fork()
    expect.kept(answer, kind="Pod", selector="app=web")
    answer.kubectl("delete pods --all", check=True)
    with pytest.raises(AssertionError, match=r"original Pod `web-.*` is gone"):
        expect.kept(answer, kind="Pod", selector="app=web")


def test_an_action_runs_on_a_fork_and_a_command_has_run_already(cluster: Cluster) -> None:
    expect.accepted(cluster, of={"delete": WEB})
    expect.exists(cluster, **WEB)
    expect.etcd_response(cluster, of={"etcd.get": {"key": "/registry/deployments/default/web"}}, count=1)
    expect.response(cluster, of={"request": {"method": "GET", "url": "/api/v1/pods", "user": "ann"}}, code=403)
    expect.rejected(cluster, of=cluster.kubectl("get pod db"), code=404)
    with pytest.raises(AssertionError, match="not found"):
        expect.accepted(cluster, of=cluster.kubectl("get pod db"))


def test_an_unknown_result_is_no_failed_assertion(cluster: Cluster) -> None:
    with pytest.raises(expect.UndecidedError):
        expect.replicas(cluster, **WEB, steps=[1])
    copy = Cluster.from_config({"export": [cluster.get("deployment", "web")]})
    with pytest.raises(expect.UndecidedError):
        expect.can_i(copy, user="ann", verb="get", resource="pods", allowed=False)
    assert not issubclass(expect.UndecidedError, AssertionError)
