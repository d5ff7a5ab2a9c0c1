"""The playground backend: a workbench and a JSON request handler."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from textwrap import dedent
from typing import Any

from k8scourse.api import Cluster
from k8scourse.errors import K8sCourseError
from k8scourse.playground.action_log import PATH, ActionLog, ActionLogError
from k8scourse.playground.examples import default_example, examples
from k8scourse.playground.explainer import Explainer
from k8scourse.playground.scenario_export import export_scenario
from k8scourse.session.actions import Action
from k8scourse.session.journal import Journal
from k8scourse.session.recording import Recording
from k8scourse.session.session import Session
from k8scourse.widgets.base import Message
from k8scourse.widgets.panels import PANELS
from k8scourse.widgets.workbench import BaseWorkbench

Payload = dict[str, Any]
"""A JSON request or response. The `error` key contains a message for the user."""


class Playground:
    """A workbench whose state can be shared as a link or exported as a scenario.

    Example:
        >>> Playground().ask({"kind": "open", "example": "storage"})["example"]
        'storage'
    """

    def __init__(self) -> None:
        self.workbench = PlaygroundWorkbench(default_example().action_log)

    def ask(self, request: Payload) -> Payload:
        """Dispatch a frontend request by its `kind`. Invalid user input produces an `error` response."""
        handlers: dict[str, Callable[[Payload], Payload]] = {
            "open": self._open,
            "state": lambda _: {},
            "scenario": lambda _: {"text": self.workbench.to_scenario()},
        }
        try:
            response = handlers[request["kind"]](request)
        except K8sCourseError as error:
            response = {"error": str(error)}
        log = self.workbench.action_log()
        return {
            "link": log.to_link(),
            "new": log == default_example().action_log,
            "example": next((name for name, item in examples().items() if item.action_log.opening == log.opening), ""),
            "workbench": self.workbench.model_id,
            **response,
        }

    def close(self) -> None:
        """Close all widgets."""
        self.workbench.close()

    def _open(self, request: Payload) -> Payload:
        name = request.get("example")
        if name is not None and name not in examples():
            raise ActionLogError(f"there is no example named {name!r}; select one from the list")
        opened = PlaygroundWorkbench(
            ActionLog.from_link(request["link"]) if name is None else examples()[name].action_log
        )
        self.close()
        self.workbench = opened
        return {}


class PlaygroundWorkbench(BaseWorkbench):
    """A workbench that starts from an action log and has a panel that explains objects."""

    def __init__(self, log: ActionLog) -> None:
        self._log = log
        journal = Journal()
        for action in log.actions:
            journal.append(action.to_json())
        recording = Recording(self._new_session, journal)
        if recording.notices:
            raise ActionLogError("cannot recreate this cluster: an action in the link fails")
        # The URL stores the work, and a local draft must not change a shared cluster.
        super().__init__(recording, {"Cluster": PANELS["Cluster"], "Explain": self._explainer}, storage_key="")

    def describe_state(self, known: Mapping[str, object]) -> Message:
        return {**super().describe_state(known), "task": {"title": "Task", "text": _task(self._log.about)}}

    def action_log(self) -> ActionLog:
        """Return the log that reproduces this workbench. Time that has passed since the last action is left out."""
        actions = self.recording.journal.actions
        is_waiting = bool(actions) and actions[-1].kind == "wait"
        return replace(self._log, about=self._about, actions=tuple(actions[:-1] if is_waiting else actions))

    def to_scenario(self) -> str:
        """Export the setup and the user's changes as a scenario."""
        return export_scenario(self._log, self.recording.session)

    @property
    def _about(self) -> str:
        widget = self.panels.widget
        return widget.about if isinstance(widget, Explainer) else self._log.about

    def _explainer(self, cluster: Cluster) -> Explainer:
        return Explainer(cluster, self._log.about)

    def _new_session(self, _log: list[Action]) -> Session:
        session = self._log.open_session()
        session.forget_history([PATH])
        session.started_at = session.cluster.now
        return session


def _task(about: str) -> str:
    # A link controls `about`, so only the names from the examples are rendered as Markdown.
    known = about and any(example.action_log.about == about for example in examples().values())
    command = f"kubectl describe {about}" if known else f"kubectl apply -f {PATH}"
    return dedent(f"""
        **Find and fix the problem.**

        1. Run `{command}` in the terminal. Tab completes commands and names.
        2. For a diagnosis, open **Explain**.
        3. Correct `{PATH}` and select **Apply**. To change an immutable field, delete the object first.

        You can also try your own manifests: drop a YAML file on this page.
        """)
