"""Only the upgrades know what an earlier release did."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
UPGRADES = (ROOT / "k8scourse/upgrades", ROOT / "js/src/labextension/upgrades.js")
SIMULATOR = ROOT / "k8scourse/kube"
"""It names the releases of the programs that it imitates."""

RELEASE = re.compile(r"(?<![\w.:@-])0\.[1-9]\d?\.0(?![\w]|\.\d)|[_-]0[._][1-9]\d?[._]0\b")


@pytest.mark.parametrize(
    ("text", "names_one"),
    [
        ("# Logs from before 0.7.0 lack it.", True),
        ("def _draw_as_0_4_0(faults):", True),
        ('read_data("options-0.4.0.yaml")', True),
        ("up to 0.10.0.", True),
        ("address: 10.1.0.0/16, 0.0.0.0, 10.0.1.0", False),
        ("image: shop:0.3.0", False),
    ],
)
def test_a_release_is_told_from_an_address_or_a_tag(text: str, names_one: bool) -> None:
    assert bool(RELEASE.search(text)) == names_one


def test_no_other_comment_or_name_mentions_a_release() -> None:
    files = [*ROOT.glob("k8scourse/**/*.py"), *ROOT.glob("k8scourse/**/*.yaml"), *ROOT.glob("js/src/**/*.js")]
    mentions = []
    for path in files:
        if any(map(path.is_relative_to, (*UPGRADES, SIMULATOR))):
            continue
        for number, line in enumerate([path.name, *path.read_text("utf-8").splitlines()]):
            if RELEASE.search(line) and not line.startswith("__version__"):
                mentions.append(f"{path.relative_to(ROOT)}:{number}: {line.strip()}")
    assert mentions == [], "Move the code to k8scourse/upgrades, or describe the data and not its history."
