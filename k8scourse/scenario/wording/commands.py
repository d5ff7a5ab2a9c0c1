"""The kubectl commands that show what an expectation has found."""

import shlex
from collections.abc import Iterable

from k8scourse.kube.machinery.fieldpath import parse_path
from k8scourse.scenario.wording.fields import Argument


def get_command(argument: Argument, output: str = "") -> str:
    """Return the command that prints the object of an expectation, or those that its `selector` matches."""
    words = ["kubectl", "get", argument.get("kind", "pod").lower()]
    words += [argument[key] for key in ("name", "pod") if key in argument]
    for key, flag in (("selector", "-l"), ("field_selector", "--field-selector")):
        words += [flag, argument[key]] if key in argument else []
    words += ["-n", argument["namespace"]] if argument.get("namespace", "default") not in ("", "default") else []
    return shlex.join([*words, "-o", output] if output else words)


def field_command(argument: Argument, path: str) -> str:
    """Return the command that prints one field of an object."""
    return get_command(argument, f"jsonpath={{{_jsonpath(path)}}}")


def columns_command(argument: Argument, paths: Iterable[str]) -> str:
    """Return the command that lists some objects, with a column for each of some fields if there are any."""
    columns = []
    for path in paths:
        names = [part for part in parse_path(path) if isinstance(part, str) and part != "name"]
        columns.append(f"{names[-1].rpartition('/')[2].upper()}:{_jsonpath(path)}")
    return get_command(argument, f"custom-columns=NAME:.metadata.name,{','.join(columns)}" if columns else "")


def policy_command(policy: Argument | None) -> str:
    """Return the command that prints how Kubernetes reads a NetworkPolicy, or that lists all if none decides."""
    if policy is None:
        return "kubectl get networkpolicies -A"
    described = get_command({"kind": "networkpolicy", **policy["metadata"]}).replace("get", "describe", 1)
    return f"{described} | grep -A 30 Spec:"


def curl_command(arguments: str, *, is_external: bool) -> str:
    """Return the command that runs curl on the learner's computer, or else in a Pod of its own."""
    curl = f"curl -s -m 3 {arguments}"
    return curl if is_external else f"kubectl run visitor --rm -iq --restart=Never --image=curlimages/curl -- {curl}"


def visit_command(url: str, code: int | None, *, is_external: bool) -> tuple[str, str]:
    """Return the command that prints the status of a response or why there is none, and what it prints for *code*."""
    if not code:
        return curl_command(f"-S {shlex.quote(url)}", is_external=is_external), "curl:"
    command = curl_command(f"-o /dev/null -w 'status %{{http_code}}' {shlex.quote(url)}", is_external=is_external)
    return command, f"status {code}"


def _jsonpath(path: str) -> str:
    parts = (f"[{part}]" if isinstance(part, int) else "." + part.replace(".", r"\.") for part in parse_path(path))
    return "".join(parts)
