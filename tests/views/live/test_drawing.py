"""The HTML of cards."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.live.drawing import Drawing, caption_html, cluster_picture
from k8scourse.views.live.scene import MAX_CARDS, Badge, Card, Scene
from tests.support.views.reading import texts, values


def service(name: str, namespace: str = "default", **fields) -> Card:
    return Card(f"Service/{namespace}/{name}", name, "Service", name, **fields)


def test_a_caption_is_escaped_and_each_name_is_bold_by_itself():
    assert caption_html("**a** set `<x>` on **b**") == "<b>a</b> set <code>&lt;x&gt;</code> on <b>b</b>"


@pytest.mark.parametrize(
    ("count", "places", "rest"), [(MAX_CARDS - 1, 1, []), (MAX_CARDS, 0, []), (MAX_CARDS + 2, 0, ["and 2 more"])]
)
def test_empty_places_give_way_before_cards_are_counted(count, places, rest):
    html = Drawing().html(Scene(nodes=[service("group", members=[None, *[service("web")] * count])]))
    assert texts(html, "b").count("web") == min(count, MAX_CARDS)
    assert texts(html, "*[@class='k8s-lp-pods']/span") == [""] * places + rest


def test_a_card_shows_its_facts_and_a_finding_overrides_its_state():
    badges = [Badge("", 0, True), Badge("", 7, False), Badge("", -1, False)]
    card = service(
        "web",
        "shop",
        status="Up",
        aside="idle",
        tags=["a=1"],
        readings=["3"],
        notes=["slow"],
        badges=badges,
        finding="failing",
        meter=0,
        is_strained=True,
    )
    html = Drawing(previewed=[card.key]).html(Scene(services=[card, service("db", is_assumed=True)]))
    assert values(html, "title") == ["Service shop/web: Up · idle, a=1, 3, slow", "Service db"]
    assert texts(html, "*[@data-key]/*") == [
        "Service in shop",
        "web",
        "",
        "Up · idle",
        "a=1",
        "3",
        "slow",
        "Service",
        "db",
    ]
    assert values(html, "data-state") == ["failing", "plain"]
    assert values(html, "data-color") == ["0", "1", "none"]
    assert values(html, "data-ready") == ["true", "false", "false"]
    assert values(html, "style") == ["--meter:0.0%"]
    assert [texts(html, f"*[@data-{mark}]/b") for mark in ("preview", "strained", "assumed")] == [
        ["web"],
        ["web"],
        ["db"],
    ]


@pytest.mark.parametrize("is_interactive", [False, True])
def test_only_a_live_picture_has_buttons_lines_and_a_legend(is_interactive):
    scene = Scene(unscheduled=[service("a", links=[("b", "uses")])], data=[service("b")], legend={"size": "bytes"})
    html = Drawing(is_interactive).html(scene)
    assert texts(html, "b") == ["b", "Waiting for a node", "a"]
    assert texts(html, "button/b") == (["b", "a"] if is_interactive else [])
    assert ("data-links" in html, "bytes" in html) == (is_interactive, is_interactive)
    assert texts(Drawing(is_interactive).html(Scene(levels=[[]], hint="Nothing yet.")), "span") == ["Nothing yet."]


def test_each_node_says_whether_it_accepts_a_pod():
    cluster = Cluster(nodes=2)
    cluster.shell("kubectl cordon n1; kubectl run web --image=nginx")
    nodes = cluster_picture(cluster, "default/web").data["nodes"]
    assert [node["status"].partition(";")[0] for node in nodes] == [
        "rejects it: node(s) were unschedulable",
        "accepts it",
    ]
    with pytest.raises(ApiError, match='pods "web" not found'):
        cluster_picture(cluster, "shop/web")
