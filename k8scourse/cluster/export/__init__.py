"""Makes a copy of a real cluster from what `kubectl get` has printed. Nothing here connects to a cluster.

    files --reading--> Export --decoding--> objects --stand_ins, addresses--> Copy --restoring--> a cluster at rest

`coverage` says what the export shows and what it lacks. `decisions` makes a response unknown that depends on what it
lacks, and `caveats` adds notes about what is assumed.
"""
