"""Words the assumptions that the simulator has recorded while a change was tried."""

from collections.abc import Collection, Iterator, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.words import capitalized, enumeration
from k8scourse.analysis.what_if.impact import Harm
from k8scourse.analysis.what_if.sides import Side
from k8scourse.kube.kubectl.draining import OMITTED_NOTE
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.kubelet.assumption_log import Assumption, AssumptionLog
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.unknown import Unknown

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_REGISTRY = {
    "image exists": "to exist",
    "image has ports": "to exist, and to listen on the ports that the simulator knows for it",
    "image is missing": "to be missing, because the simulator does not know that name or tag",
}


def record_assumptions(fork: BaseCluster, earlier: BaseCluster) -> Collection[Assumption]:
    """Return a collection that gains what *fork* assumes from now on. *earlier* is the cluster without the change."""
    if (kubelet := fork.view.find_component(Kubelet)) is None:
        return ()
    log = AssumptionLog(kubelet.tools, earlier.view.informers, is_copy=fork.view.config.copy is not None)
    kubelet.tools.assumption_log = log
    return log.entries


def command_notes(cluster: BaseCluster, after: Side, harms: Sequence[Harm], output: Output) -> list[str]:
    """Return the notes of a command that are not from before it, and those of a copy about the harmed Pods."""
    kubelet = cluster.view.find_component(Kubelet)
    known = {*(kubelet.notes.history if kubelet else ()), OMITTED_NOTE}
    notes = [note for note in output.notes if note not in known]
    if caveats := after.cluster.view.caveats:
        for harm in harms:
            for pod in after.pods.get(harm.workload.subject, ())[-1:]:
                notes += caveats.of_object(pod, [])
    # The name of kubectl has no capital letter.
    return [note if note.startswith("kubectl ") else capitalized(note) for note in notes]


def container_notes(after: Side, made: Sequence[Assumption]) -> Iterator[str]:
    """Yield the assumptions in words. On a copy, an init container that has never run leaves a gap instead."""
    if names := list(dict.fromkeys(one.workload for one in made if one.kind == "new settings")):
        yield f"The new image or settings of {enumeration(names)} are assumed to work. Only a real run can tell."
    skipped = []
    for kind, namespace, workload, name, _ in made:
        if kind in _REGISTRY:
            yield f"No registry was asked. The image `{name}` is assumed {_REGISTRY[kind]}."
        elif kind == "new init" and after.cluster.view.coverage:
            after.depends_on(Unknown("init container", (), namespace, f"{name} of {workload}"))
        elif kind != "new settings":
            skipped.append(f"`{name}` of {workload}")
    if names := ", ".join(dict.fromkeys(skipped)):
        yield f"These init containers did not run, and are assumed to succeed at once, whatever they wait for: {names}."
