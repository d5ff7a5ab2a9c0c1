"""Describes failed expectations in sentences for feedback."""
