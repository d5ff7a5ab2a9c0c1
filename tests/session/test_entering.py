"""What happens to the objects of a cluster when they are saved in the editor."""

from importlib.resources import files

import pytest

from k8scourse import Cluster
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import Sandbox

TYPED = "apiVersion: v1\nkind: Secret\nstringData: {password: hunter2}\nmetadata:\n  name: db\n"
EXPORTED = f"{TYPED}  resourceVersion: '812'\n  uid: 0c5f1c2e-1111-4222-8333-444455556666\n"


@pytest.fixture
def model() -> Sandbox:
    return Sandbox(Cluster(nodes=1, workspace=MemoryWorkspace()))


def test_a_typed_secret_stays_and_an_exported_one_is_masked(model: Sandbox) -> None:
    model.write("typed.yaml", TYPED)
    model.write("exported.yaml", EXPORTED)
    assert model.session.files.texts() == {
        "typed.yaml": TYPED,
        "exported.yaml": EXPORTED.replace("hunter2", "masked-1"),
    }
    assert len(model.notices) == 1


def test_a_pasted_export_is_refused_and_the_file_keeps_its_text(model: Sandbox) -> None:
    export = (files("k8scourse.cluster.export") / "recorded/print-lab.yaml").read_text("utf-8")
    model.write("a.yaml", TYPED)
    model.write("a.yaml", f"{TYPED}---\n{export}")
    model.run("vi b.yaml")
    model.do(Action("edit", export))
    assert model.session.files.texts()["a.yaml"].startswith(f"{TYPED}# ")
    assert "worker-1" not in repr(model.action_log.actions)
    assert "Load a cluster" in model.notices[0]


def test_the_objects_of_a_task_that_starts_from_an_export_can_be_edited() -> None:
    model = Sandbox(Cluster.from_config({"export": "print-lab"}, workspace=MemoryWorkspace()))
    text = model.run("kubectl get deployments -n printing -o yaml").stdout
    model.write("all.yaml", text)
    assert (model.session.files.texts()["all.yaml"], model.notices) == (text, [])
