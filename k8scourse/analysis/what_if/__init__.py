"""What a change would break, for how long, and why: `Cluster.what_if`.

    cluster --fork--> the change --run until at rest--> the same probes on both sides --> what differs

`trial` makes the change and runs the probes: `harms` (serving Pods), `control_plane`, `connections`, `permissions` and
`data_loss`. The last one, `status.comparison`, is in a higher layer, so the caller passes it. `rehearsal`, `races` and
`settings` find what is only at risk. A probe reads through a `Side`, which notices when the copy of a real cluster
lacks the answer. `assumptions` words what the kubelet has assumed. `impact` is the result, and `report` words it.
"""
