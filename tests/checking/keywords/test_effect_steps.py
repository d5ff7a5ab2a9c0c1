"""`effects` compares what an object does with a goal, and `changed` notices that work has begun."""

import pytest

from k8scourse.checking.keywords.effect_steps import changed, differing_effect, effects
from k8scourse.scenario.findings import ObjectMissing
from tests.support.checking.answers import patch_pod
from tests.support.checking.contexts import WEB, code_of, context_after

TARGET = {"kind": "Deployment", "name": "web"}
SPEC = """
tolerations: [{key: gpu, operator: Exists}]
containers:
- {name: nginx, env: [{name: MODE, value: live}, {name: LEVEL, value: high}]}
- {name: cache, image: redis, env: [{name: MODE, value: test}]}
"""
TWO_CONTAINERS = f"{WEB}\n{patch_pod(SPEC)}"


@pytest.mark.parametrize(
    ("container", "mode", "is_met"),
    [
        ({}, "live", True),
        ({}, "test", False),
        ({"container": "cache"}, "test", True),
        ({"container": "cache"}, "live", False),
        ({"container": "nginx"}, "test", False),
        ({"container": "renamed"}, "live", True),
        ({"container": "renamed"}, "test", True),
        ({"container": "renamed"}, "other", False),
        ({"container": "renamed"}, None, False),
    ],
)
def test_a_goal_is_about_the_first_container_or_the_named_one_or_any_that_may_be_renamed(container, mode, is_met):
    argument = {**TARGET, **container, "has": {"variable": {"MODE": mode}}}
    assert (effects(context_after(TWO_CONTAINERS), argument) is None) == is_met


@pytest.mark.parametrize(
    ("has", "no_other", "differing"),
    [
        ({"containers": 2, "taints": ["gpu=any:NoSchedule"]}, [], None),
        ({"containers": 1}, [], ("containers", "")),
        ({"taints": ["ssd=any:NoSchedule"]}, [], ("taints", "")),
        ({"variable": {"MODE": "live"}}, ["variable"], ("variable", "LEVEL")),
        ({"variable": {"MODE": "live", "LEVEL": "high"}}, ["variable"], None),
    ],
)
def test_the_first_effect_that_is_not_as_stated_is_named(has, no_other, differing):
    unmet = effects(context_after(TWO_CONTAINERS), {**TARGET, "has": has, "no_other": no_other})
    assert (unmet and differing_effect(unmet.found).fact[:2]) == differing


def test_an_object_in_another_namespace_is_told_from_a_missing_one():
    context = context_after(WEB)
    has = {"has": {"containers": 1}}
    assert code_of(effects(context, {**TARGET, **has, "namespace": "shop"})) == "object_elsewhere"
    assert effects(context, {**TARGET, **has, "name": "api"}).found == ObjectMissing("Deployment", "api")


@pytest.mark.parametrize(("answer", "code"), [("", "not_begun"), ("kubectl set env deployment/web MODE=live", None)])
def test_one_changed_effect_shows_that_work_has_begun(answer, code):
    start = [{**TARGET, "has": {"containers": 1}}, {**TARGET, "has": {"variable": {"MODE": None}}}]
    assert code_of(changed(context_after(WEB, answer), start)) == code


@pytest.mark.parametrize(("backends", "code"), [(["Deployment/web"], None), (["Deployment/api"], "effect_differs")])
def test_an_object_without_containers_has_effects_too(backends, code):
    assert (
        code_of(effects(context_after(WEB), {"kind": "Service", "name": "web", "has": {"backends": backends}})) == code
    )
