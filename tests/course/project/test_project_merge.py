"""Skipped milestones add to the learner's files, however those are written."""

import json
from itertools import combinations
from typing import Any

import pytest
import yaml

from k8scourse.content.loader import find_task, load_solution
from k8scourse.course.project.project_files import project_of
from k8scourse.course.project.project_merge import merge_files


def reference_states() -> dict[str, dict[str, str]]:
    states = {}
    files: dict[str, str] = {}
    last = find_task("project/promote")
    reference = {**project_of(last).reference, last.id: load_solution(last).as_written["files"]}
    for name, changes in reference.items():
        files = {**files, **changes}
        states[name.removeprefix("project/")] = files
    return states


STATES = reference_states()


def objects(files: dict[str, str]) -> dict[str, Any]:
    by_name = {}
    for path, text in files.items():
        if not path.startswith("shop/"):
            continue
        for document in filter(None, yaml.load_all(text, yaml.CSafeLoader)):
            for obj in document.get("items", [document]):
                name = f"{obj['kind']}/{obj['metadata']['name']}"
                assert name not in by_name
                by_name[name] = obj
    return by_name


def edited(milestone: str, path: str, old: str, new: str) -> dict[str, str]:
    files = STATES[milestone]
    assert old in files[path]
    return {**files, path: files[path].replace(old, new)}


def test_unchanged_reference_files_become_the_later_reference_files() -> None:
    assert merge_files(STATES["settings"], STATES["settings"], STATES["promote"]).files == STATES["promote"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "style",
    [{}, {"indent": 4, "explicit_start": True}, {"default_flow_style": None}, {"line_break": "\r\n"}],
    ids=["like kubectl", "wide", "braces", "Windows"],
)
def test_one_file_in_any_style_gets_every_change_and_keeps_its_comments(style: dict[str, Any]) -> None:
    for first, last in combinations(["front-page", "settings", "gpu-node", "policies", "canary", "promote"], 2):
        text = yaml.safe_dump_all(reversed(objects(STATES[first]).values()), **style)
        text = text.replace("replicas: 2", "replicas: 2  # Ada's")
        merged = merge_files({"shop/all.yml": text}, STATES[first], STATES[last])
        assert objects(merged.files) == objects(STATES[last])
        assert merged.replaced == []
        assert "replicas: 2  # Ada's" in merged.files["shop/all.yml"]


def test_a_renamed_container_is_found_behind_a_sidecar() -> None:
    containers = "- {name: logs, image: busybox}\n        - name: front"
    own = edited("safe-updates", "shop/web.yaml", "- name: photo-shop", containers)
    web = objects(merge_files(own, STATES["safe-updates"], STATES["promote"]).files)["Deployment/web"]
    sidecar, front = web["spec"]["template"]["spec"]["containers"]
    assert sidecar == {"name": "logs", "image": "busybox"}
    assert (front["name"], front["image"]) == ("front", "my-shop:2.0")


def test_a_renamed_object_is_changed_and_later_removed() -> None:
    own = edited("routing", "shop/routes.yaml", "name: shop", "name: entrance")
    with_https = objects(merge_files(own, STATES["routing"], STATES["https"]).files)
    assert "tls" in with_https["Ingress/entrance"]["spec"]
    assert "Ingress/shop" not in with_https
    merged = merge_files(own, STATES["routing"], STATES["gateway"])
    assert objects(merged.files) == objects(STATES["gateway"])
    assert merged.replaced == ["the Ingress entrance"]


def test_a_choice_that_later_goals_do_not_allow_is_replaced_and_reported() -> None:
    choices = "photo-shop:2.0  # prettier\n          env: [{name: SHOP_TITLE, value: Mine}]"
    own = edited("front-page", "shop/web.yaml", "photo-shop:1.0", choices)
    merged = merge_files(own, STATES["front-page"], STATES["promote"])
    assert merged.replaced == ["image in the Deployment web", "SHOP_TITLE in the Deployment web"]
    assert "# prettier" in merged.files["shop/web.yaml"]
    assert "Mine" not in merged.files["shop/web.yaml"]


def test_json_keeps_its_values_and_the_new_layout_is_reported() -> None:
    items = objects(edited("front-page", "shop/web.yaml", "replicas: 2", "replicas: 3"))
    own = {"shop/all.json": json.dumps({"kind": "List", "items": list(items.values())})}
    merged = merge_files(own, STATES["front-page"], STATES["albums"])
    assert objects(merged.files) == objects(edited("albums", "shop/web.yaml", "replicas: 2", "replicas: 3"))
    assert "shop/all.json" in merged.replaced[0]


def test_a_dockerfile_is_replaced_only_if_it_lacks_the_line_to_change() -> None:
    own = edited("own-image", "app/Dockerfile", "build", "libraries")
    merged = merge_files(own, STATES["own-image"], STATES["promote"])
    assert merged.files == edited("promote", "app/Dockerfile", "build", "libraries")
    own = edited("own-image", "app/Dockerfile", "ENV SHOP_VERSION=1.0\n", "")
    merged = merge_files(own, STATES["own-image"], STATES["promote"])
    assert (merged.files, merged.replaced) == (STATES["promote"], ["app/Dockerfile"])


@pytest.mark.parametrize(
    "text",
    [
        "a: [",
        "- 1\n---\ntext",
        "kind: [1]\nitems: [3, {metadata: 4}]",
        "kind: Deployment\nmetadata: &m {name: web}\nspec: *m",
        "spec: 1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  template: {spec: {containers: [1, [], null]}}",
    ],
)
def test_a_corrupt_file_does_not_stop_the_merge(text: str) -> None:
    merged = merge_files({"shop/odd.yaml": text}, STATES["front-page"], STATES["promote"])
    assert merged.files["shop/odd.yaml"]
    assert merged.files["shop/redis.yaml"] == STATES["promote"]["shop/redis.yaml"]


@pytest.mark.parametrize(
    ("own", "before", "after", "result", "conflicts"),
    [
        ("{a: 2, b: 1}", "{a: 1, b: 1}", "{a: 1, c: 1}", "{a: 2, c: 1}", []),
        ("{a: 2, b: 3}", "{a: 1, b: 1}", "{a: 3, b: 3}", "{a: 3, b: 3}", ["a"]),
        ("{c: 1}", "{a: 1, b: 1}", "{a: 1, b: 2}", "{b: 2, c: 1}", []),
        ("[b, own, a, c]", "[a, b]", "[b, c, d]", "[b, own, c, d]", []),
        ("[{name: A, value: x}]", "[]", "[{name: A, valueFrom: z}]", "[{name: A, valueFrom: z}]", ["A"]),
        ("[{name: a, mountPath: /a}]", "[]", "[{name: b, mountPath: /a}]", "[{name: b, mountPath: /a}]", ["/a"]),
        ("[]", "[{name: a}, {name: b}]", "[{name: a}, {name: b, x: 1}]", "[{name: b, x: 1}]", []),
    ],
)
def test_the_reference_wins_only_where_it_has_changed(own, before, after, result, conflicts) -> None:
    def files(spec: str) -> dict[str, str]:
        return {"shop/a.yaml": yaml.dump({"kind": "Pod", "metadata": {"name": "a"}, "spec": yaml.safe_load(spec)})}

    merged = merge_files(files(own), files(before), files(after))
    assert yaml.safe_load(merged.files["shop/a.yaml"])["spec"] == yaml.safe_load(result)
    assert merged.replaced == [f"{name} in the Pod a" for name in conflicts]
