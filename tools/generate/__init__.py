"""Writes the committed files that are derived from other sources."""
