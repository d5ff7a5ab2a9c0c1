"""`kubectl apply view-last-applied`: the manifest that apply keeps in an annotation.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply_view_last_applied.go.
"""

import json

from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers.values import indented_json
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.yaml_writer import dump_yaml


def run(session: Session) -> None:
    """Print each object's annotation as YAML or JSON. Raises KubectlError, ApiError or AggregateError."""
    texts: list[str] = []

    def keep(info: Info) -> None:
        text = last_applied.original(info.obj or {})
        if text:
            texts.append(text)
        elif info.source:
            # As in real kubectl, objects named on the command line are skipped silently.
            verb = f"no last-applied-configuration annotation found on resource: {info.name}\n"
            raise KubectlError(f"error when {verb} {go_quote(info.source)}: <nil>")

    Builder(
        session,
        words=session.words,
        files=session.inputs,
        recursive=session.flag("recursive"),
        label_selector=session.flag("selector"),
        select_all=session.flag("all"),
        flatten=True,
        latest=True,
    ).do().visit(keep)
    mode = session.flag("output")
    for text in texts:
        # As upstream, the format is validated only if there is something to print.
        if mode not in ("json", "yaml"):
            raise session.usage(f"Unexpected -o output mode: {mode}, the flag 'output' must be one of yaml|json")
        value = json.loads(text)
        session.terminal.out(dump_yaml(value) if mode == "yaml" else indented_json(value, 2) + "\n")
