"""The value of KUBECONFIG with which a real client reaches no cluster."""

from pathlib import Path

UNUSABLE_KUBECONFIG = str(Path(__file__).with_name("the-course-reaches-no-real-cluster"))
"""A folder, whose name appears in the client's error.

With an empty or missing file, clients would try localhost:8080, where a proxy may listen. A command such as
`kind create cluster` would also write credentials into any file.
"""
