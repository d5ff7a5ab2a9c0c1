"""Rollback through the deprecated annotation that replaced the rollbackTo field.

Source: pkg/controller/deployment/rollback.go
"""

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers import deployment_messages as words
from k8scourse.kube.controllers import deployment_rules as rules
from k8scourse.kube.controllers.deployment_sync import DEPLOYMENTS, Rollout
from k8scourse.kube.controllers.template_hash import POD_TEMPLATE_HASH, equal_templates


def rollback_revision(deployment: Object) -> int | None:
    """Return the annotation's revision (0 for the previous one), or None if it is missing or invalid.

    The annotation still works but is rarely used. Since 1.7, `kubectl rollout undo` writes the old template itself.
    """
    return rules.parse_integer((deployment["metadata"].get("annotations") or {}).get(rules.ROLLBACK_TO))


def roll_back(rollout: Rollout, revision: int) -> None:
    """Restore the template and annotations of a revision, and remove the rollback annotation."""
    new, old = rollout.find_sets(create=True)
    sets = [*old, new] if new is not None else old
    revision = revision or _previous_revision(sets)
    name = rollout.deployment["metadata"]["name"]
    # At this point, 0 means that there is no previous revision.
    found = next((rs for rs in sets if revision and rules.revision(rs) == revision), None)
    if found is None:
        text = words.REVISION_UNKNOWN if revision else words.NO_LAST_REVISION
        _finish(rollout, rollout.deployment, "Warning", words.ROLLBACK_REVISION_NOT_FOUND, text)
    elif equal_templates(rollout.deployment["spec"]["template"], found["spec"]["template"]):
        text = words.SAME_TEMPLATE.format(name=name)
        _finish(rollout, rollout.deployment, "Warning", words.ROLLBACK_TEMPLATE_UNCHANGED, text)
    else:
        text = words.ROLLED_BACK.format(name=name, revision=revision)
        _finish(rollout, _restore_template(rollout.deployment, found), "Normal", words.ROLLBACK_DONE, text)


def _previous_revision(sets: list[Object]) -> int:
    """Return the second-highest revision, or 0 if there is none (LastRevision)."""
    revisions = sorted((rules.revision(rs) or 0 for rs in sets), reverse=True)
    return revisions[1] if len(revisions) > 1 else 0


def _restore_template(deployment: Object, replica_set: Object) -> Object:
    """Return the Deployment with the template and copied annotations of *replica_set*."""
    template = replica_set["spec"]["template"]
    # The hash label belongs to the ReplicaSet and will be recomputed.
    labels = {key: value for key, value in template["metadata"]["labels"].items() if key != POD_TEMPLATE_HASH}
    own = deployment["metadata"].get("annotations") or {}
    copied = replica_set["metadata"].get("annotations") or {}
    # Keep the Deployment's own bookkeeping annotations.
    annotations = {
        **{key: value for key, value in own.items() if key in rules.NOT_COPIED},
        **{key: value for key, value in copied.items() if key not in rules.NOT_COPIED},
    }
    return {
        **deployment,
        "metadata": {**deployment["metadata"], "annotations": annotations},
        "spec": {
            **deployment["spec"],
            "template": {**template, "metadata": {**template["metadata"], "labels": labels}},
        },
    }


def _finish(rollout: Rollout, deployment: Object, kind: str, reason: str, text: str) -> None:
    """Update *deployment* without the rollback annotation and record an event."""
    metadata = deployment["metadata"]
    left = {key: value for key, value in metadata["annotations"].items() if key != rules.ROLLBACK_TO}
    rollout.controller.client.update(DEPLOYMENTS, {**deployment, "metadata": {**metadata, "annotations": left}})
    rollout.controller.recorder.event(deployment, kind, reason, text)
