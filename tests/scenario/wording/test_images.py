"""Descriptions of images and containers say what is expected, and not its opposite."""

import pytest

from k8scourse.scenario.wording import images

RUNNING = {"pod": "a", "state": "running"}


@pytest.mark.parametrize(
    ("describe", "argument", "ending"),
    [
        (images.container, RUNNING, "Pod `a` is running"),
        (images.container, {**RUNNING, "restarts": 0}, "was never restarted"),
        (images.container, {**RUNNING, "restarts": 2, "namespace": "b"}, "namespace b is running after 2 restarts"),
        (images.image, {"has_shell": False}, "has no shell"),
        (images.image_file, {"file": "/a"}, "/a is in the image"),
        (images.image_file, {"file": "/a", "exists": False}, "no /a in the image"),
        (images.layer_bytes, {"at_least": 0, "at_most": 2000}, "at least 0 bytes and at most 2,000 bytes"),
        (images.image_run, {"starts": False}, "does not start"),
        (images.describe_container, {"state": {"terminated": {"exitCode": 0}}, "restartCount": 0}, "with exit code 0"),
        (
            images.describe_container,
            {"lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}, "restartCount": 1},
            "previously terminated with exit code 137 (OOMKilled); it was restarted 1 time",
        ),
    ],
)
def test_zero_and_false_differ_from_a_missing_setting(describe, argument, ending):
    assert describe(argument).endswith(ending)
