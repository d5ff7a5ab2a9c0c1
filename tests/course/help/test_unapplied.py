"""Which saved files have not been used, and how they would be."""

import pytest

from k8scourse.course.help.unapplied import applying, files_to_try, unapplied_files
from k8scourse.session.actions import Action
from tests.support.small_tasks import create, manifest, small_attempt


@pytest.mark.parametrize(
    ("script", "paths"),
    [
        ("cat a.yaml", ["a.yaml"]),
        ("kubectl apply -f a.yaml\nkubectl delete configmap a", []),
        ("kubectl apply -f a.yaml --dry-run=server", ["a.yaml"]),
        ("kubectl apply -f a.yaml -n missing", ["a.yaml"]),
        ("kubectl apply -f a.yaml\nsed -i 's/name: a/name: b/' a.yaml", ["a.yaml"]),
        (f"{create('b')}\nkubectl get configmap b -o yaml > b.yaml\nkubectl delete configmap b", ["a.yaml"]),
        ("echo 'a: 1' > b.yaml; cp a.yaml notes.txt\ntouch empty.sh", ["a.yaml"]),
        ("echo true > b.sh\necho 'FROM scratch' > Dockerfile", ["Dockerfile", "b.sh", "a.yaml"]),
    ],
)
def test_the_learners_files_are_listed_newest_first_until_their_text_is_used(tmp_path, script, paths):
    attempt = small_attempt(tmp_path, files={"given.yaml": manifest("given")})
    attempt.write("a.yaml", manifest("a"))
    attempt.run(script)
    assert files_to_try(attempt.session) == paths


@pytest.mark.parametrize(
    ("line", "leaving"),
    [("true", []), ("vi notes", ["cancel"]), ("kubectl get pods -w", ["interrupt"]), ("cat <<EOF", ["eof"])],
)
def test_applying_leaves_what_is_open_in_the_terminal_first(tmp_path, line, leaving):
    attempt = small_attempt(tmp_path, files={"a.yaml": manifest("a")})
    attempt.do(Action("line", line))
    assert applying(attempt.session, ["a.yaml"]) == [*map(Action, leaving), Action("line", "kubectl apply -f a.yaml")]
    assert not attempt.cluster.kubectl("get configmap a").ok


def test_only_a_file_that_changes_an_immutable_field_is_replaced(tmp_path):
    attempt = small_attempt(tmp_path, files={"a.yaml": f"{manifest('a')}immutable: true\n", "b.yaml": manifest("b")})
    attempt.run("kubectl apply -f a.yaml; echo 'data: {a: b}' >> a.yaml")
    commands = [action.text for action in applying(attempt.session, ["a.yaml", "b.yaml"])]
    assert commands == ["kubectl apply -f a.yaml", "kubectl replace --force -f a.yaml", "kubectl apply -f b.yaml"]


@pytest.mark.parametrize(
    ("line", "has_run"),
    [
        ("cat fix.sh", False),
        ("cat fix.sh | wc -l", False),
        ("cp fix.sh /tmp/copy", False),
        ("clear; cat fix.sh", False),
        ("bash -c 'cat fix.sh'", False),
        ("cat fix.sh; echo true | sh", False),
        ("sh < fix.sh", True),
        ('eval "$(cat fix.sh)"', True),
        ("vi fix.sh", False),
        ("sed -i s/old/new/ fix.sh", False),
        ("sed -i s/create/apply/ fix.sh", False),
        ("chmod +x fix.sh; for n in 1; do ./fix.sh; done", True),
        ("chmod +x fix.sh && ./fix.sh", True),
        (". fix.sh", True),
        ("bash fix.sh", True),
        ("source fix.sh", True),
        ("cat fix.sh | sh", True),
        ("cat fix.sh; sh fix.sh", True),
    ],
)
def test_reading_or_editing_a_script_does_not_run_it(tmp_path, line, has_run):
    attempt = small_attempt(tmp_path)
    attempt.write("fix.sh", create("old"))
    attempt.run(line)
    if attempt.session.terminal.editor:
        attempt.do(Action("edit", create("new")))
    assert files_to_try(attempt.session) == ([] if has_run else ["fix.sh"])


@pytest.mark.parametrize(
    ("script", "is_applied"),
    [
        ("kubectl apply -f a.yaml --dry-run=server -o yaml | head", False),
        ("flag=--dry-run=client\nkubectl create $flag -f a.yaml", False),
        ("kubectl diff -f a.yaml # before I apply it", False),
        ("kubectl delete -f a.yaml --ignore-not-found", False),
        (f"cat a.yaml; {create('b')}", False),
        ("kubectl apply -f a.yaml -n missing 2>/dev/null; true", False),
        ("kubectl apply -f a.yaml; sed -i 's/name: a/name: b/' a.yaml", False),
        ("alias up='kubectl apply -f'\nup a.yaml", True),
        ("for file in *.yaml\ndo kubectl apply -f $file\ndone", True),
        ("k apply -f - < a.yaml", True),
        ("cat a.yaml | grep -v comment | kubectl apply -f -", True),
        ("kubectl create -f a.yaml --dry-run=client -o yaml | kubectl apply -f -", True),
        ("kubectl apply -f <(cat a.yaml)", True),
        ("ls a.yaml | xargs kubectl apply -f", True),
        ("mkdir other; cd other; kubectl apply -f .. --dry-run=none", True),
        ("kubectl apply -f a.yaml; kubectl get missing", True),
        ("kubectl create -f a.yaml\nkubectl create -f a.yaml", True),
    ],
)
def test_a_manifest_is_applied_if_its_text_has_reached_the_cluster(tmp_path, script, is_applied):
    attempt = small_attempt(tmp_path)
    attempt.write("a.yaml", manifest("a"))
    attempt.run(script)
    assert unapplied_files(attempt.session) == ([] if is_applied else ["a.yaml"])


@pytest.mark.parametrize(
    ("line", "is_backup"),
    [
        ("k -n default get configmap a -o yaml > a.yaml", True),
        ("kubectl get configmap a -o yaml | sed 's/name: a/name: b/' > a.yaml", False),
        ("kubectl get configmap a -o yaml > a.yaml; sed -i 's/name: a/name: b/' a.yaml", False),
    ],
)
def test_an_exported_object_is_a_backup_until_it_is_edited(tmp_path, line, is_backup):
    attempt = small_attempt(tmp_path)
    attempt.run(f"{create('a')}\n{line}\nkubectl delete configmap a")
    assert files_to_try(attempt.session) == ([] if is_backup else ["a.yaml"])
