"""Brings stored data to its present form when it is opened. No other package knows what an earlier release wrote.

A working folder, a download, a hand-in and a course folder each have one format version; see `stamp`. Folders are
upgraded in place. Archives, and the files that people write, are translated in memory and never rewritten.

A step tells from the content whether it is needed, so it can be repeated. That matters after a crash, and because a
file of an earlier release can arrive at any time, as when a sync service delivers a log.

To change a format, raise `stamp.FORMAT`, add a step here, and record a term with `tests/support/term.py`.
"""
