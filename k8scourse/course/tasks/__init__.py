"""The task format: its schema, its data model, variants and handouts."""
