"""Virtual time, seeded names, the decision journal and forkable state, independent of Kubernetes.

This is the lowest layer: `engine.py` provides the clock and event queue, `names.py` generates deterministic names, and
`journal.py` records decisions. notebooks/how-the-simulator-works.ipynb builds a toy cluster from them.
"""
