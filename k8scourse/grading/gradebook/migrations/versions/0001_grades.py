"""The first schema. No database is older, because a new one is created from `tables.py`."""

revision = "0001"
down_revision = None
