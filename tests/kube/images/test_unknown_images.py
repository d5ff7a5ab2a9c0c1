"""An image that the simulator does not know cannot be pulled if it is a mistake, and otherwise gives no response."""

import pytest

from k8scourse import Cluster
from k8scourse.views.live.scene_builder import SceneBuilder

BUILD = """
echo 'serve()' > app.py
printf 'FROM python:3.12-slim\\nCOPY app.py /\\nEXPOSE 5000\\nCMD ["python", "/app.py"]\\n' > Dockerfile
docker build -q -t diary:1 -t ann/notes:1 -t nginx:mine .
"""


@pytest.fixture(scope="module")
def built() -> Cluster:
    cluster = Cluster.from_config({"nodes": 1, "builds": ["my-shop:1.0"], "visitors": {"url": "http://app"}})
    assert cluster.shell(BUILD).ok
    return cluster


def deploy(built: Cluster, image: str, port: int = 5000) -> Cluster:
    cluster = built.fork()
    cluster.kubectl(f"create deployment app --image={image}")
    cluster.kubectl(f"expose deployment app --port=80 --target-port={port}")
    cluster.run("10s")
    return cluster


def is_marked(cluster: Cluster) -> bool:
    builder = SceneBuilder()
    [node] = builder.scene_at(cluster, builder.objects_of(cluster), cluster.now).nodes
    return any(pod and pod.is_assumed for pod in node.members or ())


@pytest.mark.parametrize(
    ("image", "meant"),
    [
        ("diary:2", "diary:1"),
        ("diary", "diary:1"),
        ("docker.io/ann/notes:2", "ann/notes:1"),
        ("my-shop:1.0", ""),
        ("myshop:1.0", "my-shop"),
        ("photoshop:1.0", "photo-shop"),
        ("curlimage/curl", "curlimages/curl"),
    ],
)
def test_an_unbuilt_tag_or_a_misspelling_cannot_be_pulled(built: Cluster, image: str, meant: str) -> None:
    [finding] = deploy(built, image).explain("deployment/app").findings
    root = finding.chain[-1]
    assert (root.code, "".join(root.facts["similar"])) == ("image_unknown", meant)


@pytest.mark.parametrize("image", ["diary:1", "ann/notes-api:1", "grafana/grafana"])
def test_any_other_image_is_assumed_to_run_and_gives_no_response(built: Cluster, image: str) -> None:
    cluster = deploy(built, image)
    assert is_marked(cluster)
    assert cluster.view.trace("http://app.default/missing").code is None
    visitors = cluster.view.visitors
    assert visitors is not None
    assert visitors.counts(cluster.now) == (0, 0)
    assert visitors.assumed_count(cluster.now) > 0
    assert cluster.shell("kubectl port-forward service/app 9000:80 & curl -fo /dev/null localhost:9000").missing
    client = "kubectl run client -i --restart=Never --image=curlimages/curl -- -si -w '%{http_code}' app"
    assert "200" not in cluster.shell(client).stdout


def test_a_build_does_not_hide_the_other_tags_of_a_well_known_image(built: Cluster) -> None:
    cluster = deploy(built, "nginx:1.27", 80)
    assert not is_marked(cluster)
    assert cluster.view.trace("http://app.default").code == 200


def test_a_base_that_was_never_built_is_not_found(built: Cluster) -> None:
    assert not built.fork().shell("echo 'FROM diary:2' > Dockerfile; docker build .").ok


@pytest.mark.parametrize(("port", "is_doubted"), [(5000, False), (8080, True)])
def test_a_port_that_differs_from_expose_is_named(built: Cluster, port: int, is_doubted: bool) -> None:
    cluster = deploy(built, "diary:1", port)
    probed = {"name": "diary", "readinessProbe": {"tcpSocket": {"port": port}}}
    cluster.patch("deployment", "app", {"spec": {"template": {"spec": {"containers": [probed]}}}})
    cluster.run("1m")
    for target in ("service/app", "deployment/app"):
        assert ("5000" in " ".join(cluster.explain(target).warnings)) == is_doubted


def test_a_container_without_probes_gets_no_warning_about_one(built: Cluster) -> None:
    cluster = built.fork()
    cluster.kubectl("run app --image=diary:1 --port=8080")
    cluster.run("10s")
    assert not cluster.explain("pod/app").warnings


@pytest.mark.parametrize(
    ("probe", "mount", "is_assumed"),
    [
        ({"httpGet": {"port": 80}}, "/mnt", False),
        ({"httpGet": {"port": 80, "path": "/health"}}, "/etc/nginx/conf.d", True),
        ({"exec": {"command": ["true"]}}, "/mnt", False),
        ({"exec": {"command": ["nginx", "-t"]}}, "/mnt", True),
    ],
)
def test_a_known_image_with_an_assumed_probe_is_marked_and_not_healthy(
    built: Cluster, probe: dict[str, object], mount: str, is_assumed: bool
) -> None:
    cluster = deploy(built, "nginx:1.27", 80)
    cluster.kubectl("create configmap site --from-literal=site.conf=server{}")
    container = {"name": "nginx", "readinessProbe": probe, "volumeMounts": [{"name": "site", "mountPath": mount}]}
    spec = {"containers": [container], "volumes": [{"name": "site", "configMap": {"name": "site"}}]}
    cluster.patch("deployment", "app", {"spec": {"template": {"spec": spec}}})
    cluster.run("1m")
    assert is_marked(cluster) == is_assumed
    for target in ("service/app", "deployment/app"):
        assert cluster.explain(target).tone == ("plain" if is_assumed else "good")


@pytest.mark.parametrize(
    ("copied", "page"),
    [("", "Welcome to nginx"), ("/usr/share/nginx/html/index.html", "mine"), ("/etc/nginx/conf.d/default.conf", None)],
)
def test_a_built_nginx_serves_only_known_pages(built: Cluster, copied: str, page: str | None) -> None:
    cluster = built.fork()
    cluster.workspace.write_text("own", "mine")
    cluster.workspace.write_text("Dockerfile", "FROM nginx:1.27\n" + (copied and f"COPY own {copied}"))
    assert cluster.shell("docker build -t site:1 .").ok
    cluster = deploy(cluster, "site:1", 80)
    visit = cluster.view.visits(cluster.now)[0]
    assert visit.is_assumed if page is None else page in visit.page
