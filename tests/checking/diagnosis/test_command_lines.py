"""How a diagnosis reads a learner's command line."""

import pytest

from k8scourse.checking.diagnosis.command_lines import (
    arguments,
    command_name,
    flag_and_value,
    only_reads,
    opposite,
    overwritten_file,
    split_words,
)


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("k get -n shop -A pods>out", ["k", "get", "-n shop", "-A", "pods", "> out"]),
        ("kubectl get -w -o name | grep -v 'a b'", ["kubectl", "get", "-w", "-o name", "|", "grep", "-v", "'a b'"]),
        ("kubectl exec -it web -- ls -l /", ["kubectl", "exec", "-it", "web", "--", "ls", "-l", "/"]),
        ("helm upgrade --install web --set a=1,b=2", ["helm", "upgrade", "--install", "web", "--set a=1", "--set b=2"]),
    ],
)
def test_only_a_clients_flag_that_takes_a_value_is_joined_with_it(line, words):
    assert split_words(line) == words


def test_the_spellings_of_a_flag_are_equal_and_are_not_arguments():
    assert flag_and_value("-n shop") == flag_and_value("--namespace='shop'") == ("--namespace", "shop")
    assert arguments("kubectl -n shop label pod web a=b >> log") == ["kubectl", "label", "pod", "web", "a=b"]


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("k -n shop rollout undo deploy/web", "kubectl rollout undo"),
        ("sudo API=3 etcdctl get key", "etcdctl get"),
        ("rm -r shop", "rm"),
        ("", ""),
    ],
)
def test_the_name_of_a_command_has_a_clients_subcommands(line, name):
    assert command_name(line) == name


@pytest.mark.parametrize(
    ("line", "reverse"),
    [("kubectl cordon n1", "kubectl uncordon n1"), ("etcd stop 2", "etcd start 2"), ("etcd stop 2; ls", "")],
)
def test_only_a_single_command_has_an_opposite(line, reverse):
    assert opposite(line) == reverse


@pytest.mark.parametrize(
    ("line", "reads", "overwritten"),
    [
        ("kubectl get pods 2>&1 | sort", True, ""),
        ("kubectl rollout status deploy/web > /dev/null && kubectl delete --help", True, ""),
        ("kubectl get pods; kubectl delete pod web", False, ""),
        ("cat a.yaml | kubectl apply -f -", False, ""),
        ("kubectl get pods > out", False, "out"),
        ("kubectl get pods >> out", False, ""),
    ],
)
def test_a_line_only_reads_if_no_part_of_it_changes_or_saves_anything(line, reads, overwritten):
    assert (only_reads(line), overwritten_file(line)) == (reads, overwritten)
