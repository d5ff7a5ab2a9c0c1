"""`cluster.explain`. Each step adds to one `Draft`, which writes the headline at the end.

A new check belongs to the first of these that fits:

- A component decides it: record a reason there, and word it in `reasons/words.yaml`.
- One object's settings or status are wrong: a `*_checks` module, registered in `checks`.
- A setting is accepted, but probably not intended: `warnings`.
- The object fails, and other objects show more than the reporting component can know: `deeper_causes`.
- The object does not fail, but its settings do something that the user may not expect: `effects`.
- The problem belongs to its Service or its autoscaler: `neighbors`.
- It happened earlier: `history`.
"""
