"""Finds the mistake behind a failed goal, starting from what the learner did. Begin with `search.py`."""
