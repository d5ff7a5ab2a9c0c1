"""`kubectl create job` and `kubectl create cronjob`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/create/create_job.go, create_cronjob.go.
"""

from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.pod_templates import go_type
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object


def job(session: Session, name: str) -> Object:
    """Build a Job from --image or from a CronJob's template."""
    image, source, command = session.flag("image"), session.flag("from"), session.words[1:]
    # Both given, or neither.
    if bool(image) == bool(source):
        raise KubectlError("either --image or --from must be specified")
    if command and source:
        raise KubectlError("cannot specify --from and command")
    if image:
        # Jobs cannot use the default restart policy, Always.
        spec = {"template": _template(name, image, command, "Never")}
        return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": spec, "status": {}}
    return _from_cron_job(session, name, source)


def _from_cron_job(session: Session, name: str, source: str) -> Object:
    from k8scourse.kube.kubectl.resource_builder import Builder  # No other generator reads objects.

    infos, errors = Builder(session, words=[source], flatten=True, latest=True).do().infos()
    raise_all(errors)
    if len(infos) != 1:
        raise KubectlError("from must be an existing cronjob")
    found = infos[0].obj or {}
    if (found["apiVersion"], found["kind"]) != ("batch/v1", "CronJob"):
        raise KubectlError(f"unknown object type {go_type(found)}")
    template = found["spec"]["jobTemplate"]
    metadata = template.get("metadata") or {}
    # The CronJob owns the Job, so its history limits apply.
    owner = {
        "apiVersion": "batch/v1",
        "controller": True,
        "kind": "CronJob",
        "name": found["metadata"]["name"],
        "uid": found["metadata"]["uid"],
    }
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {
            "name": name,
            # An annotation of the template may overrule this one.
            "annotations": {"cronjob.kubernetes.io/instantiate": "manual", **(metadata.get("annotations") or {})},
            **({"labels": metadata["labels"]} if metadata.get("labels") else {}),
            "ownerReferences": [owner],
        },
        "spec": template.get("spec") or {},
        "status": {},
    }


def cron_job(session: Session, name: str) -> Object:
    """Build a CronJob that runs --image on --schedule."""
    # A failed container is started again inside the same pod.
    restart = session.flag("restart") or "OnFailure"
    template = _template(name, session.flag("image"), session.words[1:], restart)
    return {
        "apiVersion": "batch/v1",
        "kind": "CronJob",
        "metadata": {"name": name},
        "spec": {
            "jobTemplate": {"metadata": {"name": name}, "spec": {"template": template}},
            "schedule": session.flag("schedule"),
        },
        "status": {},
    }


def _template(name: str, image: str, command: list[str], restart: str) -> Object:
    container: Object = {"name": name, "image": image, "resources": {}}
    if command:
        container["command"] = command
    return {"metadata": {}, "spec": {"containers": [container], "restartPolicy": restart}}
