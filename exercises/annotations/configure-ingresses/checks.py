"""The tests of the goals in exercise.yaml."""

import re

from k8scourse import expect

OFFICE = "192.0.2.0/24"


def the_old_host_redirects(cluster, variant):
    response = cluster.request("outside", f"http://{variant['host']}/")
    assert response.code, "The request gets no response."
    assert response.code == 308, f"The response has the status {response.code}."
    assert response.location.removesuffix("/") == "http://shop.example", f"It redirects to `{response.location}`."


def office_and_agency_are_admitted(cluster, variant):
    page = cluster.shell("curl -sS -m 3 http://preview.example")
    assert "Pictures: alps" in page.stdout, "The office does not see the preview."
    allowlist = annotation_of_preview(cluster, "nginx.ingress.kubernetes.io/allowlist-source-range")
    ranges = sorted(re.split(", ?", allowlist))
    assert ranges == sorted([OFFICE, variant["partner"]]), f"The Ingress `preview` admits `{allowlist}`."


def the_build_is_exact(cluster, variant):
    build = annotation_of_preview(cluster, "shop.example/build")
    assert build == variant["build"], f"The annotation `shop.example/build` is `{build}`."


def annotation_of_preview(cluster, key):
    expect.exists(cluster, kind="Ingress", name="preview")
    annotations = cluster.get("ingress", "preview")["metadata"].get("annotations", {})
    assert key in annotations, f"The Ingress `preview` has no annotation `{key}`."
    return annotations[key]
