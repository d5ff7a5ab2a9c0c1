"""Describes expectations, and what was found instead, in sentences for feedback."""
