"""The Sandbox: a cluster without a task, with the learner's own files or a copy of their real cluster."""
