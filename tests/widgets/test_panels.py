"""Which picture is shown, when it is drawn again, and when a preview takes its place."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.autoscaling.load.arrivals import read_arrivals
from k8scourse.session.actions import Action
from k8scourse.session.session import Session
from k8scourse.widgets import panels
from k8scourse.widgets.base import open_widgets
from k8scourse.widgets.drafts import Draft
from k8scourse.widgets.frames import Marks
from k8scourse.widgets.panels import PanelTabs, Placeholder, find_panels
from tests.support.small_tasks import create, manifest
from tests.support.widgets.manifests import HPA, ROLE

STORAGE_CLASS = (
    "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: example.com/disk"
)
LOAD = read_arrivals("00:00 1/s")


@pytest.fixture
def cluster():
    return Cluster(nodes=1)


def shown_by(cluster, command):
    session = Session(cluster)
    session.apply(Action("line", command))
    return session.shown


def open_tabs(cluster, *titles, **options):
    tabs = PanelTabs(find_panels(titles), **options)
    tabs.update(cluster)
    return tabs


def selected_after_typing(tabs, cluster, text):
    tabs.draft = text and Draft("a.yaml", text)
    tabs.update_preview(cluster)
    return tabs.describe(cluster)["selected"]


@pytest.mark.parametrize(
    ("title", "options", "has_history"),
    [
        ("Cluster", {}, True),
        ("Cluster", {"has_history": False}, False),
        ("Cluster", {"hides_causes": True}, False),
        ("Shop", {}, False),
        ("Visitors", {}, False),
    ],
)
def test_a_panel_gets_its_fields_and_has_no_history_that_could_reveal_a_fault(title, options, has_history):
    panel = find_panels([f"{title}+ports+focus=web"], **options)[title]
    assert panel.fields == ("ports", "focus=web")
    assert (panel.has_history, panel.hides_causes) == (has_history, "hides_causes" in options)


@pytest.mark.parametrize("name", ["Colors", "Cluster+labels+Colors"])
def test_an_unknown_title_or_field_is_named(name):
    with pytest.raises(ValueError, match="Colors"):
        find_panels(["Cluster", name])


@pytest.mark.parametrize(("title", "selected"), [("Owners", "Owners"), ("Cluster", "Cluster"), ("Storage", "Cluster")])
def test_only_another_listed_title_replaces_the_picture(cluster, title, selected):
    tabs = open_tabs(cluster, "Cluster", "Owners")
    first = tabs.widget
    tabs.select(title, cluster)
    assert tabs.describe(cluster) == {
        "titles": ["Cluster", "Owners"],
        "selected": selected,
        "id": tabs.widget.model_id,
        "is_stale": False,
    }
    assert (tabs.widget is first) == (first.comm is not None) == (selected == "Cluster")
    assert tabs.widget not in open_widgets()


@pytest.mark.parametrize(
    ("command", "config", "hides_causes", "is_stale"),
    [
        (create("a"), {}, False, True),
        ("kubectl auth can-i get pods --as=ann", {}, False, True),
        ("sleep 1", {}, False, False),
        ("sleep 1", {"visitors": {"url": "http://web"}}, False, True),
        ("echo hello", {}, False, False),
        ("echo hello", {}, True, False),
        ("kubectl describe nodes", {}, True, True),
    ],
)
def test_a_picture_is_stale_only_after_something_that_it_may_show(command, config, hides_causes, is_stale):
    cluster = Cluster(nodes=1, **config)
    tabs = open_tabs(cluster, "Cluster", hides_causes=hides_causes)
    picture = tabs.widget
    tabs.shown_fields = shown_by(cluster, command)
    assert tabs.is_stale(cluster) == is_stale
    tabs.update(cluster)
    assert (tabs.is_stale(cluster), tabs.widget) == (False, picture)


def test_without_pictures_a_draft_is_marked_and_nothing_is_stale(cluster):
    tabs = open_tabs(cluster)
    tabs.draft = Draft("a.yaml", "kind: [")
    assert tabs.diagnose_draft(cluster)
    assert not tabs.is_stale(cluster)


def test_a_picture_has_the_present_marks_and_follows_to_another_cluster(cluster):
    met = {"a"}
    tabs = open_tabs(cluster, "Cluster", marks=lambda: Marks(frozenset(met)))
    assert tabs.live.present["met"] == ["a"]
    met.add("b")
    cluster.shell(create("b"))
    tabs.update(cluster)
    assert tabs.live.present["met"] == ["a", "b"]
    fork = cluster.fork()
    tabs.update(fork)
    assert tabs.live.cluster is fork


@pytest.mark.parametrize(("before", "after"), [("Chart", "Owners"), ("Cluster", "Cluster")])
def test_a_test_is_played_in_the_selected_picture_or_else_in_the_first_that_can(cluster, before, after):
    tabs = open_tabs(cluster, "Chart", "Owners", "Cluster")
    tabs.select(before, cluster)
    tabs.show_live(cluster)
    assert tabs.describe(cluster)["selected"] == after


@pytest.mark.parametrize(
    ("titles", "text", "options", "selected", "has_card"),
    [
        ("Cluster Storage", STORAGE_CLASS, {}, "Storage", False),
        ("Cluster Roles", STORAGE_CLASS, {}, "Cluster", False),
        ("Storage Cluster", manifest("a"), {}, "Storage", False),
        ("Cluster Permissions Roles", ROLE, {}, "Roles", False),
        ("Permissions Roles", ROLE, {}, "Permissions", True),
        ("Cluster Chart Scaling", HPA, {}, "Scaling", False),
        ("Cluster Chart Scaling", HPA, {"load": LOAD}, "Chart", True),
        ("Cluster Chart", f"# orders: 07:00 2/s\n{HPA}", {}, "Chart", True),
        ("Cluster Chart", HPA, {"load": LOAD, "hides_causes": True}, "Cluster", False),
        ("Chart Scaling", HPA, {}, "Chart", True),
        ("Chart", HPA, {"hides_causes": True}, "Chart", False),
        ("Chart", manifest("a"), {}, "Chart", False),
    ],
    ids=lambda value: str(value)[:25],
)
def test_a_preview_turns_to_the_picture_that_fits_the_edited_kind(cluster, titles, text, options, selected, has_card):
    tabs = PanelTabs(find_panels(titles.split()), **options)
    assert selected_after_typing(tabs, cluster, text) == selected
    assert (tabs.shown is not tabs.widget) == has_card


def test_a_choice_of_picture_holds_only_for_the_draft_during_which_it_was_made(cluster):
    tabs = open_tabs(cluster, "Storage", "Cluster")
    tabs.select("Cluster", cluster)
    assert selected_after_typing(tabs, cluster, STORAGE_CLASS) == "Storage"
    tabs.select("Cluster", cluster)
    selected = [selected_after_typing(tabs, cluster, text) for text in (STORAGE_CLASS, None, STORAGE_CLASS)]
    assert selected == ["Cluster", "Cluster", "Storage"]


def test_a_forecast_comes_in_a_second_step_on_a_card_in_front_of_the_picture(cluster, monkeypatch):
    # A real forecast simulates a whole day.
    monkeypatch.setattr(panels, "forecast_html", lambda _cluster, _fork, _scaler, text, _load: text)
    tabs = open_tabs(cluster, "Cluster", "Chart", load=LOAD)
    picture = tabs.widget

    def card_after(text):
        tabs.draft = Draft("a.yaml", text)
        tabs.update(cluster)
        html = tabs.shown.html
        assert tabs.is_stale(cluster) == ("Calculating" in html)
        return html.partition("maxReplicas: ")[2][:1], 'data-outdated="true"' in html

    edited = HPA.replace("3", "4")
    cards = [card_after(text) for text in (HPA, HPA, edited, edited, "kind: [")]
    assert cards == [("", True), ("3", False), ("3", True), ("4", False), ("4", True)]
    assert tabs.describe(cluster)["id"] == tabs.shown.model_id
    assert picture.preview is None
    tabs.show_live(cluster)
    assert tabs.shown is picture


@pytest.mark.parametrize(
    ("title", "command", "shown"),
    [
        (
            "Permissions",
            "kubectl create clusterrolebinding a --clusterrole=view --user=ann",
            "<AccessMatrix whole cluster, 1 subject>",
        ),
        ("Chart", f"echo '{HPA}' | kubectl apply -n kube-public -f -", "<ScalingTimeline web>"),
    ],
    ids=["Permissions", "Chart"],
)
def test_a_placeholder_stays_until_there_is_something_to_show(cluster, title, command, shown):
    tabs = open_tabs(cluster, title)
    assert isinstance(tabs.widget, Placeholder)
    cluster.shell(command)
    tabs.update(cluster)
    assert repr(tabs.widget) == shown


def test_a_printed_setting_is_still_shown_after_a_visit_to_another_tab(cluster):
    cluster.kubectl("run web --image=nginx --labels=tier=front")
    tabs = PanelTabs(find_panels(["Cluster+labels", "Storage"], hides_causes=True), hides_causes=True)
    tabs.update(cluster)
    assert "tier=front" not in tabs.live.present["scene"]
    tabs.shown_fields = shown_by(cluster, "kubectl get pods --show-labels")
    tabs.update(cluster)
    assert "tier=front" in tabs.live.present["scene"]
    tabs.select("Storage", cluster)
    tabs.select("Cluster", cluster)
    assert "tier=front" in tabs.live.present["scene"]
    assert tabs.live.story == []
