"""Finding the browser for the tests."""

import sys

import pytest

from tools.browser import chromium


def test_chromium_from_the_environment_wins(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CHROMIUM", sys.executable)
    assert chromium.find_browser() == sys.executable


def test_a_missing_browser_is_reported_with_a_remedy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("CHROMIUM", raising=False)
    monkeypatch.setenv("PATH", "")
    monkeypatch.setattr(chromium, "APPLICATIONS", ())
    with pytest.raises(chromium.BrowserNotFoundError, match="CHROMIUM="):
        chromium.find_browser()
