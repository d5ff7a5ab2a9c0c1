"""Each strategy corrects the kind of mistake that it is for, without the others."""

from pathlib import Path

import pytest

from k8scourse.checking.diagnosis import search
from k8scourse.checking.diagnosis.strategies import STRATEGIES, Strategy
from k8scourse.content.loader import load_task
from k8scourse.course import Attempt
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.checking.following import advice_for, follow

pytestmark = pytest.mark.filterwarnings("error::RuntimeWarning")

HEAD = "title: A task\ntype: practice\ncluster: {nodes: 2}\n"
SETTINGS = """\
task: Give `web` the ConfigMap `settings` with `color=blue`.
rules: {allow: [{kind: ConfigMap}]}
setup:
- shell: |
    kubectl create configmap settings --from-literal=color=red
    kubectl create deployment web --image=nginx:1.27
    kubectl set env deployment/web --from=configmap/settings
- run: 20s
goals:
- goal: It is blue.
  do: [{kubectl: exec deployment/web -- printenv COLOR}]
  expect:
  - {output: {stdout: blue}}
solution: |
  kubectl patch configmap settings -p '{"data": {"color": "blue"}}'
  kubectl delete pods --all
"""
LABELED = """\
task: Create the namespace `shop` with the label `team=media`.
goals:
- goal: It exists.
  expect:
  - {field: {kind: Namespace, name: shop, path: metadata.labels.team, equals: media}}
solution: kubectl create namespace shop; kubectl label namespace shop team=media
"""
SLOW = """\
task: Let `web` start.
wait: 0s
goals:
- goal: It is ready.
  expect:
  - {condition: {kind: Pod, name: web, type: Ready}}
solution: |
  kubectl run web --image=nginx:1.27
  sleep 30
"""
IMAGE = """\
task: Let `web` run an image that has `/ready`.
files: {app/Dockerfile: "FROM nginx:1.27\\n"}
setup: [{shell: "docker build -t web:1 app; kubectl create deployment web --image=web:1"}]
goals:
- goal: It has it.
  do: [{shell: kubectl exec deployment/web -- ls /ready || true}]
  expect:
  - {output: {stdout: /ready}}
solution:
  files: {app/Dockerfile: "FROM nginx:1.27\\nRUN touch /ready\\n"}
  run: |
    docker build -t web:1 app
    kubectl delete pods --all
"""
BUILT = IMAGE.replace("{shell: kubectl exec", '{shell: "kubectl delete pods --all; sleep 20"}, {shell: kubectl exec')
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  containers: [{name: web, image: nginx}]\n"
PLACED = """\
task: Run `web` on `n2`, with a label of your choice.
files: {web.yaml: ""}
goals:
- goal: It is there.
  expect:
  - {scheduled: {pod: web, node: n2}}
solution:
  files: {web.yaml: "@POD  nodeSelector: {pool: fast}\\n"}
  run: |
    kubectl label node n2 pool=fast
    kubectl apply -f web.yaml
"""
DEPLOYMENT = (
    "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: %d\n"
    "  selector: {matchLabels: {app: web}}\n"
    "  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: nginx, image: nginx}]}}\n"
)
SCALED = """\
task: Scale `web` to three replicas, and never have fewer than two.
files: {web.yaml: "@DEPLOYMENT"}
setup: [{kubectl: create deployment web --image=nginx --replicas=2}, {run: 20s}]
goals:
- goal: It has grown.
  expect:
  - {replicas: {kind: Deployment, name: web, equals: 3}}
  - {ready_pods: {selector: app=web, at_least: 2}}
solution:
  files: {web.yaml: "@GROWN"}
  run: kubectl apply -f web.yaml
"""
BY_COMMAND = SCALED.partition("solution:")[0] + "solution: kubectl scale deployment web --replicas=3\n"
CREATED = """\
task: Create the ConfigMap `settings` with `color=blue`.
goals:
- goal: It is blue.
  expect:
  - {field: {kind: ConfigMap, name: settings, path: data.color, equals: blue}}
solution: kubectl create configmap settings --from-literal=color=blue
"""
COVERED = """\
task: Drain `n1` under a budget for `app=web`.
rules: {allow: [{kind: Node}, {kind: Pod}]}
setup:
- shell: kubectl cordon n2; kubectl create deployment web --image=nginx --replicas=2; sleep 20; kubectl uncordon n2
goals:
- goal: One is always ready.
  expect:
  - {ready_pods: {selector: app=web, at_least: 1}}
solution: |
  kubectl create poddisruptionbudget web --selector=app=web --min-available=1
  kubectl drain n1
"""
RECORDED = """\
task: Release a new image, and record `new` as its cause.
setup: [{kubectl: create deployment web --image=nginx:1.26}, {run: 20s}]
goals:
- goal: Only revision 2 has the cause.
  do: [{kubectl: rollout history deployment/web}]
  expect: [{output: {matches: '(?s).*1 +<none>.2 +new.*'}}]
solution: kubectl set image deployment/web nginx=nginx:1.27; kubectl annotate deploy web kubernetes.io/change-cause=new
"""
CAUSE = "kubectl annotate deployment web kubernetes.io/change-cause=new"
BUDGET = "kubectl create poddisruptionbudget web --min-available=1 --selector=app=wbe"


def applied(text: str) -> list[str | tuple[str, str]]:
    return [("web.yaml", text), "kubectl apply -f web.yaml", "sleep 20"]


def built(line: str, tag: str) -> list[str | tuple[str, str]]:
    return [("app/Dockerfile", f"FROM nginx:1.27\n{line}\n"), f"docker build -t {tag} app"]


MISTAKES = {
    "restart": (SETTINGS, ["""kubectl patch configmap settings -p '{"data": {"color": "blue"}}'"""]),
    "retry": (LABELED, ["kubectl label namespace shop team=media", "kubectl create namespace shop"]),
    "unused_image": (IMAGE, built("RUN touch /ready", "web:2")),
    "wait": (SLOW, ["kubectl run web --image=nginx:1.27"]),
    "source_files": (BUILT, built("RUN touch /reddy", "web:1")),
    "telling_commands": (CREATED, ["kubectl create configmap settings --from-literal=color=red"]),
    "words_of_the_task": (CREATED, ["kubectl create configmap settings --from-literal=color=bleu --from-literal=a=b"]),
    "own_design": (PLACED, ["kubectl label node n2 disk=sdd", *applied(f"{POD}  nodeSelector: {{disk: ssd}}\n")]),
    "objects": (BY_COMMAND, ["kubectl scale deployment web --replicas=4"]),
    "files": (SCALED, applied(DEPLOYMENT % 4)),
    "commands": (BY_COMMAND, ["kubectl scale deployment web --replicas=4"]),
    "edit_and_restart": (SETTINGS, ["""kubectl patch configmap settings -p '{"data": {"color": "green"}}'"""]),
    "earlier_version_after_undo": (SCALED, [*applied(DEPLOYMENT % 1), *applied(DEPLOYMENT % 3)]),
    "telling_commands_after_undo": (COVERED, [BUDGET, "kubectl drain n1"]),
    "own_order_after_undo": (RECORDED, [CAUSE, "kubectl set image deployment/web nginx=nginx:1.27"]),
    "objects_after_undo": (BY_COMMAND, ["kubectl scale deployment web --replicas=1"]),
    "files_after_undo": (SCALED, applied(DEPLOYMENT % 1)),
    "commands_after_undo": (BY_COMMAND, ["kubectl scale deployment web --replicas=1"]),
}


def name_of(strategy: Strategy) -> str:
    return strategy.candidates.__name__ + ("_after_undo" if strategy.undoes else "")


@pytest.mark.parametrize("strategy", STRATEGIES, ids=name_of)
def test_a_strategy_alone_finds_a_remedy_that_solves_the_task(
    strategy: Strategy, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    content, steps = MISTAKES[name_of(strategy)]
    path = tmp_path / "chapter" / "tasks" / "task.yaml"
    path.parent.mkdir(parents=True)
    for placeholder, text in {"@POD": POD, "@DEPLOYMENT": DEPLOYMENT % 2, "@GROWN": DEPLOYMENT % 3}.items():
        content = content.replace(placeholder, text.replace("\n", "\\n"))
    path.write_text(HEAD + content, encoding="utf-8")
    task = load_task(path, strict=True)
    attempt = Attempt(task, task.variant(SELF_STUDY), tmp_path)
    for step in steps:
        if isinstance(step, str):
            attempt.run(step)
        else:
            attempt.write(*step)
    monkeypatch.setattr(search, "STRATEGIES", [strategy])
    diagnosis = advice_for(attempt)
    assert any(step.kind == "undo" for step in diagnosis.remedy) == strategy.undoes
    follow(attempt, diagnosis)
    assert attempt.check().complete, diagnosis
