"""Finds the readers of an annotation."""
