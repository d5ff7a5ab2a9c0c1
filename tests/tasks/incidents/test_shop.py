"""An incident finds its way around a learner's own design."""

from k8scourse.tasks.incidents.shop import Shop, needed_files
from k8scourse.tasks.lasting import replace_pods_command


def test_objects_are_recognized_by_their_purpose_and_the_first_one_wins():
    files = {
        "shop/b.yaml": "{kind: Ingress, metadata: {name: second}}",
        "shop/a.yaml": "{kind: Ingress, metadata: {name: first}}",
        "shop/c.yaml": "{kind: Ingress, metadata: {name: office}, spec: {rules: [http: {paths: [path: /staff]}]}}",
        "shop/d.yaml": "{kind: NetworkPolicy, metadata: {name: db}, spec: {podSelector: {matchLabels: {app: redis}}}}",
        "shop/e.yaml": "{kind: StatefulSet, metadata: {name: redis}}",
        "shop/f.yaml": "kind: [",
        "app/g.yaml": "{kind: Role, metadata: {name: unapplied}}",
    }
    assert Shop(3, files, {}).names == {
        "shop_ingress": "first",
        "staff_ingress": "office",
        "redis_policy": "db",
        "redis": "statefulset/redis",
        "pipeline": "",
        "replace_pods": replace_pods_command("shop", "-l 'app in (web,worker,redis)'"),
    }


def test_a_shop_has_what_its_own_chapter_adds():
    shop = Shop(4, {}, {})
    assert shop.up_to_now({"3": ["a"], "4": ["b"], "10": ["c"]}) == ["a", "b"]
    assert "albums" in shop.names["replace_pods"]


def test_empty_files_and_notes_are_not_needed():
    needed = {"shop/web.yaml": "a", "app/Dockerfile": "b"}
    assert needed_files({**needed, "shop/old.yaml": "\n", "shopping.md": "c"}) == needed
