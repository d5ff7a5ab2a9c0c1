"""What a learner reads while they work on a task: its card, its goals, hints and the solution."""
