"""External clients of a notebook's cluster, both during and between cell executions."""

import re
import shutil
from collections.abc import Callable, Sequence

import pytest
from playwright.sync_api import Page, expect

MAKE = """
from k8scourse.api import Cluster
from k8scourse.widgets import LivePicture

cluster = Cluster(nodes=2)
cluster.kubectl("create deployment web --image=nginx --replicas=2")
served = cluster.serve()
"""
OFFICIAL = """
import subprocess, sys
SCRIPT = '''
import kubernetes, os
api = kubernetes.config.new_client_from_config(os.environ["KUBECONFIG"])
for pod in kubernetes.client.CoreV1Api(api).list_namespaced_pod("default").items:
    print("found", pod.metadata.name, pod.status.phase)
'''
print(subprocess.run([sys.executable, "-c", SCRIPT], capture_output=True, text=True).stdout)
"""
LATER = """
import subprocess, sys
SCRIPT = '''
import kubernetes, os, time
time.sleep(3)
api = kubernetes.config.new_client_from_config(os.environ["KUBECONFIG"])
kubernetes.client.AppsV1Api(api).patch_namespaced_deployment("web", "default", {"spec": {"replicas": 3}})
'''
program = subprocess.Popen([sys.executable, "-c", SCRIPT])
"""
Run = Callable[[Sequence[str]], Page]


def test_a_python_client_reads_the_cluster_of_the_notebook_that_started_it(run_notebook: Run) -> None:
    page = run_notebook([MAKE, OFFICIAL, "served.stop()"])
    expect(page.locator(".jp-OutputArea-output").filter(has_text="found web-")).to_contain_text("Running")


def test_kubectl_in_a_cell_reads_the_cluster_of_the_notebook(run_notebook: Run) -> None:
    if shutil.which("kubectl") is None:
        pytest.skip("no kubectl on the PATH; the Python client's test does the same")
    page = run_notebook([MAKE, "!kubectl get pods", "served.stop()"])
    output = page.locator(".jp-OutputArea-output").filter(has_text="READY")
    expect(output).to_contain_text(re.compile(r"web-\S+\s+1/1\s+Running"))


def test_widgets_show_what_others_do_while_no_cell_runs(run_notebook: Run) -> None:
    page = run_notebook([MAKE, "LivePicture(cluster)", LATER])
    expect(page.locator(".k8s-live .k8s-lp-pod")).to_have_count(3)
