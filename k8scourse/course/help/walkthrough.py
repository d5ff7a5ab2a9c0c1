"""The solution as a learner sees it: steps whose outputs and diffs come from a replay of the learner's variant."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from textwrap import indent
from typing import Any

from k8scourse.checking.answer_log import actions_for, parse_answer
from k8scourse.checking.objects import is_gone
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.wording.listings import Listing, command_listing, edit_listing, find_pattern
from k8scourse.kube.machinery.text import pluralize
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import typing
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.faults import for_variant
from k8scourse.tasks.model import Task
from k8scourse.tasks.project import EARLIER
from k8scourse.tasks.solution import Solution, has_files
from k8scourse.tasks.variants import Variant, substitute_variables

PHASES = {"symptom": "Symptom", "diagnose": "Diagnose", "fix": "Change", "verify": "Verify"}
"""The title of a step, by the key that has its text."""

INTRODUCTION = "These steps ran in a separate cluster, from the start of your task. Your own work is unchanged."

_FIRST_LOOK_SECONDS = 30
"""The time before the first step, in which the Pods of the opening commands start or fail."""
_REPLACE_REASON = " `kubectl apply` cannot make this change in an existing object, so replace it."
_COURSE_NOTE = re.compile(r"\x1b\[33m.*?\x1b\[0m\n", re.DOTALL)


@dataclass(slots=True)
class WalkthroughStep:
    """An explanation in Markdown, with the commands and edits that it is about."""

    title: str
    text: str
    delay: str = ""
    """The time that has passed since the step before, such as "1 minute later"."""
    listings: list[Listing] = field(default_factory=list)

    def __str__(self) -> str:
        heading = f"{self.title}, {self.delay}" if self.delay else self.title
        return "\n".join([f"{heading}: {self.text}", *(indent(str(listing), "  ") for listing in self.listings)])


@lru_cache(maxsize=8)
def walkthrough_of(task: Task, seed: str) -> Sequence[WalkthroughStep]:
    """Return the steps that solve a variant, or none if the task comes without its solution."""
    return Walkthrough(task, task.variant(seed), task.solution).steps if task.solution else []


class Walkthrough:
    """Performs a task's `walkthrough` on a new session. Without one, it performs the solution and shows the result.

    Attributes:
        session: The state after the last step.
        steps: What happened.
        errors: Where the task's file says something else than what happened. Validation reports these.
    """

    def __init__(self, task: Task, variant: Variant, solution: Solution) -> None:
        self.session = TaskSession(task, variant)
        self.steps: list[WalkthroughStep] = []
        self.errors: list[str] = []
        self._solution = solution
        self._has_new_change = False
        if not task.starts_paused:
            self.session.apply(Action("wait", seconds=_FIRST_LOOK_SECONDS))
        for written in for_variant(solution.walkthrough, variant.values):
            self._perform(substitute_variables(written, variant.values))
        if not solution.walkthrough:
            self._derive_steps()
        self._explain_goals()

    def _derive_steps(self) -> None:
        if self.session.task.has_only_questions:
            self._enter_solution()
            return
        self._perform({"fix": "This is one way to meet the goals."})
        if commands := self._listing_commands():
            self._perform({"verify": "Look at the result, and compare it with the goals.", "run": "\n".join(commands)})

    def _listing_commands(self) -> list[str]:
        """Return commands that show the objects that the solution has written."""
        commands = []
        for edit in self.session.checkpoints()[-1].footprint.edits:
            last = edit.writes[-1]
            obj = last.new or last.old
            if obj is None or last.step < 0:
                continue
            words = ["kubectl", "get", obj["kind"].lower()]
            if not is_gone(edit.current):
                words.append(obj["metadata"]["name"])
            if (namespace := obj["metadata"].get("namespace", "default")) != "default":
                words += ["-n", namespace]
            commands.append(" ".join(words))
        return list(dict.fromkeys(commands))

    def _explain_goals(self) -> None:
        reasons = []
        for goal in self.session.instance.goals:
            reason = "" if goal.explanation == goal.text else goal.explanation
            if goal.question:
                options = {option.name: option.text for option in goal.options}
                answer = options.get(self.session.choices.get(goal.id, ""), "")
                self.steps.append(WalkthroughStep("Answer", f"{goal.question}\n\n**{answer.strip()}**\n\n{reason}"))
            elif reason and not goal.id.startswith(EARLIER):
                reasons.append(f"- {reason}")
        if reasons:
            self.steps.append(WalkthroughStep("Result", "\n".join(["The goals are met:", *reasons])))

    # One step

    def _perform(self, written: Mapping[str, Any]) -> None:
        phase = next(key for key in PHASES if key in written)
        step = WalkthroughStep(PHASES[phase], written[phase])
        self.steps.append(step)
        is_fix = phase == "fix"
        if minutes := written.get("minutes", 1 if self._has_new_change and not is_fix else 0):
            self.session.apply(Action("wait", seconds=60 * minutes))
            step.delay = f"{pluralize(minutes, 'minute')} later"
        self._has_new_change = is_fix
        shows = written.get("shows", [])
        patterns = shows if isinstance(shows, list) else [shows]
        if "edit" in written:
            self._edit(written["edit"], written.get("replace"))
        if "run" in written:
            self._record(typing(written["run"], self.session.terminal), patterns, written.get("replace"))
        elif "edit" not in written:
            self._enter_solution()
        self._check_output(step, patterns)
        if "replace" in written and all(listing.kind != "edit" for listing in step.listings):
            self._report(f"`replace` has no effect; name a file in `edit`, or open an editor in `run`\n{step}")

    def _check_output(self, step: WalkthroughStep, patterns: Sequence[str]) -> None:
        texts = []
        for listing in step.listings:
            texts += [line.text for line in listing.lines if line.role == "decisive"]
        for pattern in patterns:
            if not any(find_pattern(text, pattern) for text in texts):
                self._report(f'no line of the output has "{pattern}"; correct `shows` or `run`\n{step}')

    def _report(self, problem: str) -> None:
        self.errors.append(f"step {len(self.steps)} of the walkthrough: {problem}")

    def _solution_files(self) -> Mapping[str, str]:
        answer = self._solution.as_written
        return substitute_variables(answer["files"], self.session.variant.values) if has_files(answer) else {}

    def _enter_solution(self) -> None:
        session = self.session
        for path, text in self._solution_files().items():
            self._write(path, text)
        answer = self._solution.as_written
        answers = as_answers(session.task, answer.get("run", "") if has_files(answer) else answer, session.variant)
        for entry in parse_answer(session.task, session.instance, answers).entries:
            self._record(actions_for(entry, session))

    def _edit(self, path: str, replacements: Mapping[str, str] | None) -> None:
        files = self.session.files.texts() if replacements else self._solution_files()
        if path in files:
            self._write(path, self._replaced(files[path], replacements or {}))
        else:
            owner = "the workbench" if replacements else "the solution"
            self._report(f"{owner} has no file {path}; its files are: {', '.join(files) or 'none'}")

    def _replaced(self, text: str, replacements: Mapping[str, str]) -> str:
        for old, new in replacements.items():
            if old not in text:
                self._report(f'the text to edit does not contain "{old}"; correct `replace`\n{text}')
            text = text.replace(old, new)
        return text

    def _write(self, path: str, text: str) -> None:
        listing = edit_listing(path, self.session.files.texts().get(path, ""), text)
        self.session.apply(Action("write", text, path))
        if listing.lines:
            self.steps[-1].listings.append(listing)

    def _record(
        self, actions: Iterable[Action], patterns: Sequence[str] = (), replacements: Mapping[str, str] | None = None
    ) -> None:
        """Apply actions, and add a listing for each file and command. An editor that opens gets the *replacements*."""
        terminal = self.session.terminal
        typed: list[str] = []
        edits: list[Listing] = []
        output = ""
        for action in actions:
            if action.kind == "write":
                self._write(action.target, action.text)
                continue
            if action.kind == "line":
                typed.append(action.text)
            output += self.session.apply(action)
            if terminal.editor is not None and replacements:
                edited = self._replaced(terminal.editor.text, replacements)
                edits.append(edit_listing("In the editor that opens", terminal.editor.text, edited))
                self.session.apply(Action("edit", edited))  # Its confirmation would appear above the diff.
            if terminal.idle and typed:
                command = command_listing("\n".join(typed), _COURSE_NOTE.sub("", output), patterns)
                if self.session.needs_replace and not patterns:
                    self.steps[-1].text += _REPLACE_REASON
                else:
                    self.steps[-1].listings += [command, *edits]
                typed = []
                edits = []
                output = ""
        if typed:
            self._report(f"`{typed[0]}` waits for input; add the input to `run`, or `replace` for an editor")
