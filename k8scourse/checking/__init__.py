"""Checks an answer by running it against a simulated cluster."""
