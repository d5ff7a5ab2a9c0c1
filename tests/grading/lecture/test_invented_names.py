"""Names that a learner has made up are replaced, and nothing that makes their commands work or fail."""

import pytest

from k8scourse.grading.lecture.invented_names import InventedNames
from k8scourse.session.actions import Action


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        (
            "kubectl run xiao-ming-web --image=nginx; kubectl logs xiao-ming-web",
            "kubectl run name1-web --image=nginx; kubectl logs name1-web",
        ),
        ("kubectl create secret generic vanya", "kubectl create secret generic name1"),
        ("kubectl label pod web owner=vanya", "kubectl label pod web owner=name1"),
        ("cat > vanya.yaml; kubectl apply -f vanya.yaml", "cat > name1.yaml; kubectl apply -f name1.yaml"),
        ("labels:\n  owner: Vanya\nspec:\n  effect: NoExecute", "labels:\n  owner: name1\nspec:\n  effect: NoExecute"),
        ('{"name": "kiki", "labels": {"by": "momo"}}', '{"name": "name1", "labels": {"by": "name2"}}'),
        ("echo 小明 Ваня", "echo name1 name2"),
        ("- name: redis\n  image: redis:7", None),
        ("name: wbe\nname: fronted\nname: pods", None),
        ("value: http://albums:80", None),
    ],
)
def test_only_invented_names_are_replaced(typed: str, shown: str | None) -> None:
    names = InventedNames([Action("line", typed)], lambda: "The Pod web is the frontend.")
    assert names.rename(typed) == (shown or typed)


@pytest.mark.parametrize(("path", "shown"), [("answer.yaml", "answer.yaml"), ("vanya.conf", "name1.conf")])
def test_a_file_keeps_its_suffix_even_if_no_command_names_it(path: str, shown: str) -> None:
    assert InventedNames([Action.from_json(["write", path, "a: 1"])], str).rename(path) == shown
