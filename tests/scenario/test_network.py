"""The keywords `route` and `dns`."""

import pytest

from k8scourse.scenario.cluster_backend import ClusterBackend
from k8scourse.scenario.loader import load_text
from k8scourse.scenario.outcome import ScenarioResult
from k8scourse.scenario.runner import run_scenario

GIVEN = """
- id: s
  area: concepts
  source: docs
  cluster: {nodes: 1}
  given:
  - {apiVersion: v1, kind: Namespace, metadata: {name: team}}
  - {apiVersion: v1, kind: Service, metadata: {name: web, namespace: team}, spec: {ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: out}, spec: {type: ExternalName, externalName: x.example}}
  - apiVersion: v1
    kind: Service
    metadata: {name: db, namespace: team}
    spec: {clusterIP: None, selector: {app: db}, ports: [{port: 80}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: db-0, namespace: team, labels: {app: db}}
    spec: {hostname: db-0, subdomain: db, containers: [{name: c, image: nginx}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: db-1, namespace: team, labels: {app: db}}
    spec: {containers: [{name: c, image: nginx}]}
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: i, namespace: team}
    spec:
      rules:
      - host: a.io
        http: {paths: [{path: /x, pathType: Exact, backend: {service: {name: web, port: {number: 80}}}}]}
"""


def run(expectation: str) -> ScenarioResult:
    text = f"{GIVEN.lstrip()}  expect:\n  - {expectation}\n"
    return run_scenario(load_text(text, "s.yaml").scenarios[0], ClusterBackend.from_config)


@pytest.mark.parametrize(
    "expectation",
    [
        "route: {url: 'http://a.io/x?y=1', service: web}",
        "route: {url: 'http://a.io/x/y', service: null}",
        "route: {url: 'http://b.io/x', service: null}",
        "dns: {namespace: default, host: web.team, resolves: {cluster_ip_of: web}}",
        "dns: {namespace: team, host: web, resolves: {cluster_ip_of: web}}",
        "dns: {host: web, resolves: nxdomain}",
        "dns: {host: out, resolves: {cname: x.example}}",
        "dns: {namespace: team, host: db, resolves: {pod_ips_of: [db-1, db-0]}}",
        "dns: {host: db-0.db.team.svc.cluster.local, resolves: {pod_ips_of: [db-0]}}",
        "dns: {host: db-1.db.team, resolves: nxdomain}",
    ],
)
def test_what_holds(expectation: str) -> None:
    outcome = run(expectation)
    assert outcome.verdict == "ok", outcome.failures


@pytest.mark.parametrize(
    ("expectation", "found"),
    [
        ("route: {url: 'http://a.io/x', service: null}", "a request for http://a.io/x is sent to web"),
        ("route: {url: 'http://a.io/', service: web}", "a request for http://a.io/ matches no rule, and gets 404"),
        (
            "route: {url: 'ftp://a.io/', service: web}",
            "'ftp://a.io/' is not a valid URL; expected SCHEME://HOST[:PORT][/PATH] with one of the schemes "
            "http, https, tcp, udp",
        ),
        ("dns: {host: web, resolves: {cluster_ip_of: kubernetes}}", "web does not resolve"),
        ("dns: {host: kubernetes, resolves: nxdomain}", "10.96.0.1"),
        ("dns: {host: out, resolves: {cname: y.example}}", "an alias of x.example"),
        ("dns: {host: kubernetes, resolves: {cluster_ip_of: missing}}", "there is no Service missing"),
    ],
)
def test_what_does_not_hold_is_reported(expectation: str, found: str) -> None:
    outcome = run(expectation)
    assert outcome.verdict == "FAIL"
    assert found in str(outcome.failures[0].found)
