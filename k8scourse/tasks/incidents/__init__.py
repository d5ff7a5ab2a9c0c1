"""Incidents: one fault from a shared pool in a running shop, for self-study, assignments and the practice exam."""
