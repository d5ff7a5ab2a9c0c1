"""Moves work into and out of a working folder: Open an assignment, Hand in, Download my work, and restoring it."""
