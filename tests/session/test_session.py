"""What each action does, and which steps Undo can take back."""

import pytest

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.session.actions import Action, ActionError
from k8scourse.session.session import MAX_SCROLLBACK, Session, Step


@pytest.fixture
def session():
    return Session(Cluster(nodes=1, workspace=MemoryWorkspace({"base/kustomization.yaml": "", "chart/Chart.yaml": ""})))


def apply(session, *actions):
    for action in actions:
        session.apply(Action.from_json(action))


def test_the_editors_button_fits_the_file(session):
    buttons = {
        "my app.yml": ("Apply", "kubectl apply -f 'my app.yml'"),
        "base/more/a.yaml": ("Apply", "kubectl apply -f base/more/a.yaml"),
        "chart/values.yaml": ("Preview", "helm template chart"),
        "values.yml": ("", ""),
        "Dockerfile": ("Build", "docker build -t app ."),
        "src/web/Dockerfile": ("Build", "docker build -t web src/web"),
        "bin/fix.sh": ("Run", "bash bin/fix.sh"),
    }
    for path, button in buttons.items():
        use, command = session.file_command(path)
        assert (use.value, command) == button
    apply(session, ["line", "cd chart"])
    assert session.file_command("base/a.yaml")[1] == "kubectl kustomize ../base"
    assert session.file_command("Dockerfile")[1] == "docker build -t app .."
    session.image_tag = "shop:2"
    assert session.file_command("web/Dockerfile")[1] == "docker build -t shop:2 ../web"


def test_a_step_is_a_command_with_all_its_input_unless_it_only_types_a_file(session):
    apply(session, ["write", "a", "1"], ["wait", 1], ["write", "a", "2"])
    apply(session, ["write", "b", "1"], ["write", "base", "fails"])
    apply(session, ["line", "cat > c <<EOF"], ["write", "d", "1"], ["line", "c"], ["line", "EOF"])
    apply(session, ["line", "false"], ["line", "A=1 \\"], ["line", "B=2"])
    apply(session, ["line", "vi a"], ["cancel"], ["line", "vi b"], ["edit", "3"])
    assert session.changes == [Step(9, 11, "A=1 \\")]
    assert session.typing_commands == [Step(4, 8, "cat > c <<EOF", ("c",)), Step(13, 15, "vi b", ("b",), {"b": "1"})]
    assert session.files.texts() == {"a": "2", "b": "3", "c": "c\n", "d": "1"}
    assert session.successful_lines == ["cat > c <<EOF", "c", "EOF", "A=1 \\", "B=2", "vi a", "vi b"]


@pytest.mark.parametrize("seconds", [1, 60, 61])
def test_a_wait_takes_exactly_its_time_and_a_poll_takes_none_without_a_command(session, seconds):
    apply(session, ["wait", seconds], ["poll", 5])
    assert session.cluster.now - session.started_at == seconds * SECOND


def test_the_scrollback_keeps_its_end_and_each_prompt_begins_a_line(session):
    session.print("x" * MAX_SCROLLBACK)
    apply(session, ["line", "printf done"])
    assert session.scrollback.endswith(f"x\n{session.terminal.prompt}printf done\ndone\n")
    assert len(session.scrollback) == MAX_SCROLLBACK


def test_only_the_steps_since_the_start_count_toward_the_limit(session, monkeypatch):
    monkeypatch.setattr("k8scourse.session.session.MAX_SESSION_STEPS", 0)
    apply(session, ["line", "kubectl run web --image=nginx"])
    with pytest.raises(ActionError, match="simulation steps"):
        apply(session, ["line", "true"])
    session.forget_history([])
    apply(session, ["line", "pwd"])
    assert (session.actions, session.changes, session.successful_lines) == ([Action("line", "pwd")], [], ["pwd"])
