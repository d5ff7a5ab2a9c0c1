"""What a container finds behind each mounted path."""

import json
from posixpath import normpath

from k8scourse.checking.effects.design import Design, source_of
from k8scourse.checking.effects.model import CLAIM, EMPTY_DIR, Aspect, Effects, Source, Subject, field_effects
from k8scourse.kube.apiserver.admission.service_account import MOUNT_PATH
from k8scourse.kube.component_helpers.storage_classes import class_of, default_class, has_class
from k8scourse.kube.images.listening import API_BACKED_VOLUMES
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import Target
from k8scourse.kube.kubelet.volumes import mounted_files
from k8scourse.kube.machinery.fieldpath import all_fields, get_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.well_known import CLAIMS, CLASSES


def mount_effects(design: Design, workload: Object, target: Target) -> Effects:
    """Return the files that a container gets from the API, and the volumes behind its other paths."""
    pod, container, runtime, state = target
    # Admission adds the token to a Pod, and not to its template.
    mounts = [mount for mount in container.get("volumeMounts", ()) if mount["mountPath"] != MOUNT_PATH]
    if not mounts:
        return {}
    # A mount hides what those above it have at its path, so it has to come after them.
    mounts.sort(key=lambda mount: absolute(mount["mountPath"]))
    effects = _files(design, (_with_constant_tokens(pod), {**container, "volumeMounts": mounts}, runtime, state))
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes", ())}
    templates = {claim["metadata"]["name"]: claim for claim in workload["spec"].get("volumeClaimTemplates", ())}
    for mount in mounts:
        if mount["name"] in templates:
            source = Source(CLAIM, mount["name"])
            settings = claim_settings(design, templates[mount["name"]])
        elif (volume := volumes.get(mount["name"])) and volume.keys().isdisjoint(API_BACKED_VOLUMES):
            source, settings = _volume(design, volume, pod["metadata"]["namespace"])
        else:
            continue
        path = absolute(mount["mountPath"])
        folder = (mount.get("subPath") or mount.get("subPathExpr", "")).strip("/")
        effects[Subject(Aspect.VOLUME, path, container["name"])] = source._replace(key=folder)
        settings = dict(settings)
        if settings.pop("readOnly", False) or mount.get("readOnly"):
            effects[Subject(Aspect.PROTECTION, f"mounting `{path}` read-only", container["name"])] = True
        elif source != EMPTY_DIR:
            settings["writable"] = True
        if size := get_path(settings.pop("resources", None), "requests.storage"):
            effects[Subject(Aspect.CAPACITY, path, container["name"])] = size
        for subject, value in field_effects(Aspect.SETTING, settings, container["name"]).items():
            effects[subject._replace(name=f"{path}: {subject.name}")] = value
    return effects


def claim_settings(design: Design, claim: Object) -> Object:
    """Return what a claim asks for, with the StorageClass that it gets if it names none."""
    spec = claim["spec"]
    storage_class = class_of(claim) if has_class(claim) else default_class(design.informers.list(CLASSES))
    modes = " ".join(sorted(spec.get("accessModes", ())))
    return {"storageClassName": storage_class or "", "accessModes": modes, "resources": spec.get("resources")}


def _files(design: Design, target: Target) -> Effects:
    engine = design.cluster.view.component(Kubelet).tools.engine
    marks = mounted_files(*target, design.marked, engine)
    name = target[1]["name"]
    effects: Effects = {}
    for path, text in mounted_files(*target, design.informers, engine).items():
        if path.endswith("/"):
            continue  # A subPath that names no key leaves an empty folder.
        source = source_of(marks[path])
        effects[Subject(Aspect.FILE_SOURCE, absolute(path), name)] = source
        effects[Subject(Aspect.FILE, absolute(path), name)] = content_of(source.kind, text)
    return effects


def content_of(kind: str, text: str) -> str:
    """Return a value of a ConfigMap or Secret. A final line break matters in a password, and not in other files."""
    return str(text) if kind == "Secret" else text.rstrip("\n")


def _volume(design: Design, volume: Object, namespace: str) -> tuple[Source, Object]:
    kind = next(key for key in volume if key != "name")
    settings = volume[kind]
    if kind == EMPTY_DIR.kind:
        return EMPTY_DIR, settings
    if kind != "persistentVolumeClaim":
        return Source(kind, json.dumps(settings, sort_keys=True)), {}
    name = settings["claimName"]
    claim = design.informers.get(CLAIMS, name, namespace)
    if claim is None:
        return Source("the missing claim", name), {}
    asked = claim_settings(design, claim)
    # A claim that had no such volume has no data to leave behind, so a new one under any name is as good.
    given = design.start.view.informers.get(CLAIMS, name, namespace)
    has_data = given and get_path(given, "status.phase") == "Bound" and class_of(given) == asked["storageClassName"]
    return Source(CLAIM, name if has_data else ""), {**asked, "readOnly": settings.get("readOnly")}


def _with_constant_tokens(pod: Object) -> Object:
    """Let the name of the ServiceAccount stand for each of its tokens, which differ from Pod to Pod."""
    for path, value in list(all_fields(pod["spec"].get("volumes"), ("spec", "volumes"))):
        if path[-1] == "serviceAccountToken" and isinstance(value, dict):
            item = {"path": value["path"], "fieldRef": {"fieldPath": "spec.serviceAccountName"}}
            pod = set_path(pod, path[:-1], {"downwardAPI": {"items": [item]}})
    return pod


def absolute(path: str) -> str:
    """Return the usual form of a path in a container."""
    return normpath(f"/{path.lstrip('/')}")
