"""Rows of drivers, runtimes, webhooks, certificates and the like.

Expectations from kubernetes: pkg/printers/internalversion/printers_test.go.
"""

from typing import Any

import pytest

from k8scourse.kube.kinds.stored_kinds import api_service_row, certificate_request_row

NOW = 1_767_225_660_000_000_000
META = {"name": "x", "creationTimestamp": "2026-01-01T00:00:00Z"}


@pytest.mark.parametrize(
    ("conditions", "certificate", "text"),
    [
        ([], "", "Pending"),
        (["Approved"], "", "Approved"),
        (["Approved"], "Y2VydA==", "Approved,Issued"),
        (["Approved", "Denied"], "", "Denied"),
        (["Approved", "Failed"], "", "Approved,Failed"),
        (["Failed"], "", "Pending,Failed"),
    ],
)
def test_a_certificate_request_reports_how_far_it_is(conditions: list[str], certificate: str, text: str) -> None:
    found = {"conditions": [{"type": name} for name in conditions], "certificate": certificate}
    spec = {"signerName": "example.com/s", "username": "ann", "expirationSeconds": 7200}
    row = certificate_request_row({"metadata": META, "spec": spec, "status": found}, NOW)
    assert row == ["x", "60s", "example.com/s", "ann", "120m", text]


@pytest.mark.parametrize(
    ("spec", "condition", "cells"),
    [
        ({}, {"type": "Available", "status": "True", "reason": "Local"}, ["Local", "True"]),
        (
            {"service": {"namespace": "n", "name": "s"}},
            {"type": "Available", "status": "False", "reason": "MissingEndpoints"},
            ["n/s", "False (MissingEndpoints)"],
        ),
    ],
)
def test_an_api_service_reports_who_serves_it(spec: Any, condition: Any, cells: list[str]) -> None:
    row = api_service_row({"metadata": META, "spec": spec, "status": {"conditions": [condition]}}, NOW)
    assert row == ["x", *cells, "60s"]
