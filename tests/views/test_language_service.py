"""The editor's requests about a manifest."""

from k8scourse import Cluster
from k8scourse.views.language_service import handlers
from tests.support.views.reading import texts

POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  containers:\n  - name: web\n    image: nginx\n    "
WIDGETS = """apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {color: {type: string}}}}
"""


def test_help_names_the_path_and_the_values_of_a_field_and_a_typo_is_marked():
    cluster = Cluster(nodes=1)
    request = {"text": f"{POD}imagePullPolicy: Never", "line": 8, "column": 6}
    path, *choices = texts(handlers(lambda: cluster)["help"](request)["html"], "code")
    assert (path, sorted(choices)) == ("spec.containers.imagePullPolicy", ["Always", "IfNotPresent", "Never"])
    assert not handlers(lambda: cluster)["lint"](request)["diagnostics"]
    request["text"] = f"{POD}typo: Never"
    assert handlers(lambda: cluster)["help"](request) == {"html": ""}
    assert [error["line"] for error in handlers(lambda: cluster)["lint"](request)["diagnostics"]] == [8]


def test_completion_and_help_know_the_custom_resources_of_the_cluster():
    cluster = Cluster(nodes=1)
    cluster.apply(WIDGETS)
    request = {"text": "apiVersion: example.com/v1\nkind: Widget\nc", "line": 3, "column": 2}
    assert "color" in [option["label"] for option in handlers(lambda: cluster)["complete"](request)["options"]]
    request["text"] += "olor: red"
    assert texts(handlers(lambda: cluster)["help"](request)["html"], "code") == ["color"]
