"""Stages of the shop: a part of the project's reference solution, running, with which a lesson or a task opens."""

import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from posixpath import dirname
from typing import Any
from urllib.parse import urlsplit

from k8scourse.cluster.config import VisitorsConfig
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import set_path
from k8scourse.kube.networking.connectivity import OUTSIDE
from k8scourse.scenario.diagnostics import Violation, suggest
from k8scourse.scenario.model import Path
from k8scourse.shop.images import build_context
from k8scourse.tasks.solution import has_files
from k8scourse.tasks.variants import escape_variables

FILE = "stages.yaml"
_KEYS = ("stage", "changes", "prepare", "url")
_SOURCE = "app"
_DOCKERFILE = f"{_SOURCE}/Dockerfile"
_BUILD = "docker build -q -t my-shop:1.0"

FIRST_VISITS = "5s"
"""How long visitors have been arriving when a stage opens, so that the picture has requests to show."""


class StageError(K8sCourseError, ValueError):
    """A lesson or a task does not fit its stage. `violation` says where."""

    def __init__(self, path: Path, text: str) -> None:
        super().__init__(text)
        self.violation = Violation(path, False, text)


@dataclass(frozen=True)
class ShopStage:
    """Manifests, and the commands that make a running shop of them.

    Attributes:
        about: What is running, in Markdown.
        files: The manifests by name, in the order in which they are applied. Files in `app/` join the shop's source
            instead, and a Dockerfile there is built first.
        addons: What the cluster must have for them.
        before: The commands that precede the manifests.
        prepare: The commands that follow them.
        url: What the visitors request, or "" if there are none.
    """

    about: str = ""
    files: Mapping[str, str] = field(default_factory=dict)
    addons: Sequence[str] = ()
    before: Sequence[str] = ()
    prepare: Sequence[str] = ()
    url: str = ""

    def changed_by(self, content: Mapping[str, Any]) -> ShopStage:
        """Return the stage as the file of a lesson or a task changes it. Raises StageError."""
        return replace(
            self,
            about=content.get("about", self.about),
            files={**self.files, **self.resolve(content.get("changes", {}), ("changes",))},
            addons=list(dict.fromkeys([*self.addons, *content.get("addons", ())])),
            prepare=content.get("prepare", self.prepare),
            url=content.get("url", self.url),
        )

    def resolve(self, files: Mapping[str, Any], path: Path) -> dict[str, str]:
        """Return the text of *files*. A mapping stands for the stage's file, with new texts by old text."""
        texts = {}
        for name, content in files.items():
            texts[name] = self._edited(name, content, (*path, name)) if isinstance(content, Mapping) else content
        return texts

    def _edited(self, name: str, replacements: Mapping[str, str], path: Path) -> str:
        if name not in self.files:
            raise StageError(path, f"is not a file of the stage; {suggest(name, list(self.files))}")
        text = self.files[name]
        for old, new in replacements.items():
            if (count := text.count(old)) != 1:
                raise StageError((*path, old), f"occurs {count} times in {name}; expected a passage that occurs once")
            text = text.replace(old, new)
        return text

    @property
    def manifests(self) -> dict[str, str]:
        """The files that are applied."""
        return {name: text for name, text in self.files.items() if not name.startswith(f"{_SOURCE}/")}

    @property
    def source(self) -> dict[str, str]:
        """The files from which the stage builds its image, or none if it builds nothing."""
        if _DOCKERFILE not in self.files:
            return {}
        program = {f"{_SOURCE}/{path}": text for path, text in build_context().items()}
        return program | {name: text for name, text in self.files.items() if name.startswith(f"{_SOURCE}/")}

    @property
    def commands(self) -> list[str]:
        """The commands that start the stage in a folder with its files."""
        building = [f"{_BUILD} {_SOURCE}"] if _DOCKERFILE in self.files else []
        applying = [shlex.join(["kubectl", "apply", "-f", name]) for name in self.manifests]
        return [*self.before, *building, *applying, *self.prepare]

    @property
    def script(self) -> str:
        """The same commands, with the files' text in them. It needs only `source`, and stops at the first error."""
        building = [_with_input(f"{_BUILD} -f - {_SOURCE}", self.files[_DOCKERFILE])] if self.source else []
        applying = [_with_input("kubectl apply -f -", text) for text in self.manifests.values()]
        return "\n".join(["set -e", *self.before, *building, *applying, *self.prepare])


def _with_input(command: str, text: str) -> str:
    return f"{command} <<'EOF'\n{text.rstrip()}\nEOF"


def visitors_of(url: str) -> VisitorsConfig:
    """Return the visitors of a URL. Those of a public name, which ends in `.example`, come from the internet."""
    is_public = (urlsplit(url).hostname or "").endswith(".example")
    return VisitorsConfig(url, OUTSIDE if is_public else "")


def stage_of(definition: Mapping[str, Any], milestones: Mapping[str, Mapping[str, Any]]) -> ShopStage:
    """Return the stage that an entry of `FILE` describes, given the content of the milestones that it names."""
    # Classes and claims come first, so that no Pod begins with a warning that one is missing.
    added = [name for name, change in definition.get("changes", {}).items() if isinstance(change, str)]
    files = {**definition.get("platform", {}), **dict.fromkeys(added, "")}
    for slug, names in definition["from"].items():
        reference = {**milestones[slug].get("files", {}), **milestones[slug]["solution"]["files"]}
        files |= {name: reference[f"shop/{name}"] for name in names}
    stage = ShopStage(files=files, before=definition.get("before", ()))
    return stage.changed_by(definition)


def _with_build_context(cluster: Mapping[str, Any]) -> dict[str, Any]:
    """Return a cluster configuration whose `files`, from which an answer is built, include the shop's source."""
    source = {path: escape_variables(text) for path, text in build_context().items()}
    return {**cluster, "files": {**source, **cluster.get("files", {})}}


def staged_task(content: Mapping[str, Any], stage: ShopStage) -> dict[str, Any]:
    """Return the content of a task with its stage written out, so that it needs no other file. Raises StageError."""
    # The manifests may use $(NAME) for a container's variables, which the task's own variables must leave alone.
    stage = replace(stage, files={name: escape_variables(text) for name, text in stage.files.items()})
    stage = stage.changed_by(content)
    task = {key: value for key, value in content.items() if key not in _KEYS}
    task["addons"] = list(stage.addons)
    writing = []
    for path, text in stage.source.items():
        writing.append(_with_input(f"mkdir -p {dirname(path)} && cat > {path}", text))
    start = [{"shell": "\n".join([*writing, stage.script])}, {"start_visitors": stage.url}, {"run": FIRST_VISITS}]
    task["setup"] = [*start, *content.get("setup", ())]
    if any(part.get("type") == "dockerfile" for part in content.get("parts", ())):
        task["cluster"] = _with_build_context(content.get("cluster", {}))
    if "files" in content:
        task["files"] = stage.resolve(content["files"], ("files",))

    def resolved(answer: Any, path: Path) -> Any:
        return {**answer, "files": stage.resolve(answer["files"], (*path, "files"))} if has_files(answer) else answer

    if "solution" in content:
        task["solution"] = resolved(content["solution"], ("solution",))
    for key in ("alternatives", "wrong_answers"):
        for index, entry in enumerate(content.get(key, ())):
            if "answer" in entry:
                answer = resolved(entry["answer"], (key, index, "answer"))
                task = set_path(task, (key, index, "answer"), answer)
    return task
