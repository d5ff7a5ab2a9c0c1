"""Keeps the notebooks' outputs, links and tables up to date."""
