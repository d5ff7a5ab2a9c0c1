"""When the marks and the preview of a draft are kept, replaced or dropped."""

import pytest

from k8scourse import Cluster
from k8scourse.widgets.drafts import Draft, Previewer

NAMESPACE = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}"
VALID = Draft("a.yaml", NAMESPACE)
BROKEN = Draft("a.yaml", "kind: [")
IN_SHOP = Draft("a.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: colors, namespace: shop}")
WITH_SHOP = IN_SHOP._replace(companions=(NAMESPACE,))


@pytest.mark.parametrize(
    ("drafts", "previewed", "has_error"),
    [
        ([VALID, BROKEN], VALID.text, True),
        ([BROKEN, VALID], VALID.text, False),
        ([VALID, BROKEN._replace(path="b.yaml")], None, True),
        ([VALID, BROKEN, None], None, False),
        ([IN_SHOP, WITH_SHOP], IN_SHOP.text, False),
        ([WITH_SHOP, IN_SHOP._replace(companions=(NAMESPACE.replace("shop", "test"),))], IN_SHOP.text, True),
    ],
)
def test_the_marks_follow_the_draft_and_the_preview_is_the_last_valid_one_of_its_file(drafts, previewed, has_error):
    cluster = Cluster(nodes=1)
    revision = cluster.revision
    previewer = Previewer(hides_causes=False)
    for draft in drafts:
        previewer.update(cluster, draft)
    assert (previewer.preview and previewer.preview.text) == previewed
    assert previewer.is_outdated == bool(previewer.diagnostics) == has_error
    assert cluster.revision == revision


@pytest.mark.parametrize("companions", [(), (NAMESPACE.replace("shop", "test"),)])
def test_the_same_draft_is_tried_again_after_a_command_and_when_a_preview_is_requested(companions):
    cluster = Cluster(nodes=1)
    draft = IN_SHOP._replace(companions=companions)
    previewer = Previewer(hides_causes=False)
    previewer.update(cluster, draft, has_preview=False)
    assert previewer.diagnostics
    cluster.kubectl("create namespace shop")
    previewer.update(cluster, draft, has_preview=False)
    assert (previewer.diagnostics, previewer.preview) == ([], None)
    previewer.update(cluster, draft)
    assert previewer.preview


@pytest.mark.slow
@pytest.mark.parametrize(("replicas", "has_preview"), [(30, True), (1000, False)])
def test_a_draft_that_is_too_large_says_why_it_has_no_preview(replicas, has_preview):
    cluster = Cluster(nodes=10)
    text = cluster.kubectl(f"create deployment web --image=nginx --replicas={replicas} --dry-run=client -o yaml").stdout
    previewer = Previewer(hides_causes=True)
    previewer.update(cluster, Draft("a.yaml", text))
    assert (previewer.preview is not None) == has_preview
    assert ["has no preview" in mark["message"] for mark in previewer.diagnostics] == ([] if has_preview else [True])
