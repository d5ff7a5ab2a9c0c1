"""Development tools. README.md is their index."""

from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
"""The top folder of the repository."""
