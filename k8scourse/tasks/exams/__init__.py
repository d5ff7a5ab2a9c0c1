"""Exams: tasks with planted faults, and those that an instructor generates from their own application."""
