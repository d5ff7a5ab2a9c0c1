"""Installable cluster addons, each consisting of manifests and controllers.

Each subpackage is one addon, named with dashes instead of underscores. Install it with
`Cluster(addons=["ingress-nginx"])`, or `needs: [ingress-nginx]` in a scenario. See k8scourse/README.md to add one.
"""
