"""Judges the goals of a private exam: by their tests, by their effects, and again with new Pods."""
