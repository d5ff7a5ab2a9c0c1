"""The step with which incidents and exams test whether a repair outlives the Pods that are running."""


def replace_pods_command(namespace: str, pods: str) -> str:
    """Return the command for a goal's `shell` step. *pods* is names or a selector, as kubectl takes them."""
    return f"kubectl delete pods -n {namespace} {pods} --wait=false || true"
