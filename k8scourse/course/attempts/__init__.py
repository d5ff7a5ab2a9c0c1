"""A learner's work on one task.

`attempt` adds goals, hints and progress to a task's log. An `%%answer` cell holds the same log as text, and the grader
replays it with the same code. That is why Check, the cell and the grade agree.
"""
