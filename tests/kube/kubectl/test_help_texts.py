"""Runs the examples in kubectl's help."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.kubectl import command_table
from k8scourse.kube.kubectl.help_texts import descriptions

COMMANDS = descriptions()["commands"]
SETUP = """
set -e
kubectl taint node n2 team=data:NoSchedule
kubectl create deployment web --image=nginx:1.27 --replicas=2
kubectl set image deployment/web nginx=nginx:1.28
kubectl run box --image=busybox:1.37 -- sleep 1d
kubectl create configmap settings --from-literal=color=red --dry-run=client -o yaml > app.yaml
kubectl apply -f app.yaml
mkdir -p overlays/production && echo "configMapGenerator: [{name: settings}]" > overlays/production/kustomization.yaml
kubectl create role reader -n default --verb=get --resource=pods --dry-run=client -o yaml > role.yaml
kubectl create rolebinding viewers --clusterrole=view --user=ana
kubectl create service clusterip shop --tcp=80
kubectl config set-context test
printf -- '-----BEGIN CERTIFICATE-----\\nAAAA\\n-----END CERTIFICATE-----\\n' > tls.crt
sed 's/CERTIFICATE/PRIVATE KEY/' tls.crt > tls.key
sleep 120
"""


@pytest.fixture(scope="module")
def prepared() -> Cluster:
    cluster = Cluster.from_config({"nodes": 2, "addons": ["minikube"]})
    output = cluster.shell(SETUP)
    assert output.ok, output
    return cluster


@pytest.mark.parametrize("example", [line for entry in COMMANDS.values() for line in entry["examples"].values()])
def test_an_example_succeeds(prepared: Cluster, example: str):
    terminal = prepared.fork().terminal()
    printed = terminal.feed(example)
    if terminal.editor is not None:
        printed += terminal.save(terminal.editor.text)
    assert terminal.exit_code == 0, printed
    assert not terminal.running


@pytest.mark.parametrize("command", command_table.COMMANDS)
def test_the_help_of_a_command_has_its_examples_and_only_flags_that_exist(prepared: Cluster, command: str):
    described = {**descriptions()["flags"], **COMMANDS[command].get("flags", {})}
    assert not command_table.flags_of(command).keys() - described.keys(), "Describe these flags in help.yaml."
    printed = prepared.kubectl(f"help {command}").stdout
    assert all(example in printed for example in COMMANDS[command]["examples"].values())
    assert COMMANDS[command].get("flags", {}).keys() <= command_table.flags_of(command).keys()


@pytest.mark.parametrize("command", ["options", *(f"{group} --help" for group in command_table.SUBCOMMANDS)])
def test_groups_and_global_flags_have_help(prepared: Cluster, command: str):
    assert prepared.kubectl(command).ok


@pytest.mark.parametrize("flag", [*command_table.UNSUPPORTED_FLAGS, "server"])
def test_a_flag_that_is_not_simulated_is_not_ignored(prepared: Cluster, flag: str):
    assert prepared.kubectl(f"top node --{flag}=true").unsupported


def test_minify_shows_only_the_current_context(prepared: Cluster):
    assert prepared.kubectl("config view --minify -o jsonpath={.contexts[*].name}").stdout == "minikube"
