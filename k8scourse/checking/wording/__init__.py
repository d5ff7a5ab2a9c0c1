"""Describes effects and the lines of files for feedback. `scenario/wording` has the words for expectations."""
