"""What objects do, whichever way they are written. This package describes and compares, and gives no verdicts.

A `Design` is a cluster's objects, some of which may be replaced by manifests. `comparison.effects_of` asks the
simulator's own code what one object does in a design, and `comparison.differences` compares two designs. No time passes
and no Pod has to run.
"""
