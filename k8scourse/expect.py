"""The expectations of goals as functions, for a notebook, pytest, or the `check` of a goal.

    >>> from k8scourse import Cluster, expect
    >>> cluster = Cluster()
    >>> _ = cluster.kubectl("create deployment web --image=nginx")
    >>> expect.works(cluster, kind="Deployment", name="web")

There is a function for each expectation in docs/keywords.md. It returns None if the expectation is met, and it never
changes the cluster. Editors read the signatures in expect.pyi, which `python -m tools.generate.keywords` writes.
"""

from k8scourse.checking.expect_functions import ExpectationError, UndecidedError, expect_functions

__all__ = ["ExpectationError", "UndecidedError"]

globals().update(expect_functions())
