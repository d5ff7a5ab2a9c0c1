"""Says why a goal is not met. Nothing here changes a score.

    a failed test --> its evidence: what was found, a command that shows it, and the simulator's reasons for it
                  --> one bounded search for a fix --> the place, and the edit

The evidence costs almost nothing, and is true by construction. `evidence.py` takes it from the test's `Failure`, and
`findings.py` adds what the simulator has recorded about that very witness. Nothing looks elsewhere for a fault:

    The service account `lab/billing` can get secrets named `passwords` in the namespace `lab`, which the goal forbids.
    $ kubectl auth can-i get secrets/passwords -n lab --as=system:serviceaccount:lab:billing
      yes
    The RoleBinding `billing` allows it, with the first rule of the Role `billing`.

`search.py` then tries edits on forks of the learner's session. Only an edit that makes the goal pass may point to a
line. `case.py` knows what the task leaves for the learner to find, and `grouping.py` what a class's failures share.
"""
