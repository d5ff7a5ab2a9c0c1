"""The printer for `-o go-template`.

Kubernetes: staging/src/k8s.io/cli-runtime/pkg/printers/template.go.
"""

import base64
from typing import Any

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.go_template import TemplateError, Templates
from k8scourse.kube.machinery.objects import Object


class TemplatePrinter:
    """Prints objects with a template, or with a file that contains one. Raises KubectlError."""

    def __init__(self, session: Session, name: str, template: str) -> None:
        if not template:
            raise KubectlError("template format specified but no template given")
        self._text = session.files.read(template) if name.endswith("file") else template
        # Commands without the flag allow missing keys.
        missing_key = "error" if session.flag("allow-missing-template-keys") is False else "invalid"
        self._templates = Templates({"exists": _exists, "base64decode": _base64_decode}, missing_key)
        try:
            self._templates.parse("output", self._text)
        except TemplateError as error:
            raise KubectlError(f"error parsing template {self._text}, {error}") from error

    def print(self, obj: Object) -> str:
        try:
            return self._templates.execute("output", obj)
        except TemplateError as error:
            raise KubectlError(f"error executing template {go_quote(self._text)}: {error}") from error


def _exists(value: Any, *keys: Any) -> bool:
    for key in keys:
        if key not in (value if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else ()):
            return False
        value = value[key]
    return True


def _base64_decode(text: str) -> str:
    return base64.b64decode(text, validate=True).decode(errors="replace")
