"""Experiments: tasks whose one file has controls, and whose tests are events that the reader causes.

The text of an experiment's file is the only state of its controls. `controls` finds each control's lines in a text, and
the lines for each option, so that the page can edit the text without waiting for the kernel. `experiment` applies a
text and records each goal's test. It finds the line behind an answer by playing the text again without each edit.
"""
