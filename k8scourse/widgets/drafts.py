"""Checks the manifest that is being edited, and keeps the preview of its effect."""

from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.manifests.dry_run import MAX_STEPS, diagnostic, dry_run
from k8scourse.analysis.unmatched_selectors import unmatched_selectors
from k8scourse.analysis.what_if.trial import TriedChange
from k8scourse.decisions.decision import DecisionError
from k8scourse.messages.editor import Diagnostic
from k8scourse.simulation.engine import StepLimitError
from k8scourse.views.live.preview import Preview, preview_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_LARGE_PODS = 60


def is_large(cluster: BaseCluster) -> bool:
    """Return whether a preview takes so long that the editor's marks should not wait for it."""
    return len(cluster.view.informers.list("pods")) >= _LARGE_PODS


_TOO_LARGE = (
    "This file has no preview and is only partly checked, because it changes too many Pods or other objects to try "
    "while you type. You can still apply it."
)


class Draft(NamedTuple):
    """A manifest that has been edited since the last command.

    Attributes:
        path: The name of its file.
        text: The content of the editor, which may not be saved yet.
        companions: The content of the other files that Apply would apply with it.
    """

    path: str
    text: str
    companions: tuple[str, ...] = ()


class Previewer:
    """Tries a draft on a fork, and again only when the draft or an object has changed.

    Args:
        hides_causes: Mark only mistakes in the text itself, because the learner is to find a fault in the cluster.

    Attributes:
        diagnostics: The marks for the draft.
        preview: Its effect, or None.
        is_outdated: Whether the draft cannot be applied, so that `preview` is that of an earlier version.
    """

    def __init__(self, *, hides_causes: bool) -> None:
        self._hides_causes = hides_causes
        self._draft: Draft | None = None
        self._state: object = None
        self._base: tuple[object, BaseCluster] | None = None
        self.diagnostics: list[Diagnostic] = []
        self.preview: Preview | None = None
        self.is_outdated = False

    def update(self, cluster: BaseCluster, draft: Draft | None, *, has_preview: bool = True) -> None:
        """Bring the attributes up to date, or only `diagnostics`. *cluster* does not change."""
        state = cluster.view.store, cluster.revision, has_preview
        if (draft, state) == (self._draft, self._state):
            return
        # Half of what is typed is not valid yet, and the picture must not flicker between two keys.
        if not (draft and self._draft and draft.path == self._draft.path):
            self.preview = None
        self._draft = draft
        self._state = state
        self.diagnostics = []
        self.is_outdated = False
        if draft is None:
            return
        try:
            self._try(cluster, draft, has_preview=has_preview)
        except DecisionError as error:
            self.preview = None
            self.diagnostics.append(diagnostic(draft.text, 1, 1, str(error), "warning"))

    def _try(self, cluster: BaseCluster, draft: Draft, *, has_preview: bool) -> None:
        base = self._with_companions(cluster, draft)
        trials: list[TriedChange] = []

        def follow(fork: BaseCluster) -> None:
            # Whom an edit would harm or help could give away the fault that the learner is to find.
            if has_preview and not self._hides_causes:
                trials.append(TriedChange(base, fork, cluster))

        run = dry_run(base, draft.text, draft.path, follow)
        self.diagnostics += run.errors
        if not self._hides_causes:
            self.diagnostics += run.refusals
        if run.is_too_large:
            self.diagnostics.append(diagnostic(draft.text, 1, 1, _TOO_LARGE, "warning"))
        if run.fork is None:
            self.is_outdated = True
            return
        if not self._hides_causes:
            for place, sentence in unmatched_selectors(run.fork, run.written):
                self.diagnostics.append(diagnostic(draft.text, place.line, place.column, sentence, "warning"))
        if has_preview:
            self.preview = preview_of(cluster, run.fork, draft.text, run.written, run.notes, *trials)
            for obstacle in self.preview.obstacles:
                if place := obstacle.place:
                    self.diagnostics.append(diagnostic(draft.text, place.line, place.column, obstacle.text, "warning"))

    def _with_companions(self, cluster: BaseCluster, draft: Draft) -> BaseCluster:
        if not draft.companions:
            return cluster
        key = self._state, draft.companions
        if self._base is None or self._base[0] != key:
            fork = cluster.fork()
            fork.limit_steps(MAX_STEPS)
            try:
                for text in draft.companions:
                    fork.kubectl("apply -f -", text)
            except StepLimitError:
                fork = cluster.fork()
            self._base = key, fork
        return self._base[1]
