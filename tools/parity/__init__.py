"""Compares the simulator with the real programs."""
