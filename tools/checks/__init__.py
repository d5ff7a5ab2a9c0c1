"""Selects and runs the tests and linters."""
