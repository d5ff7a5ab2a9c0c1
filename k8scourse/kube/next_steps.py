"""What to do when a tutorial's command needs the internet, a machine or a local cluster's tool."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from enum import Enum
from posixpath import basename

from k8scourse.kube.machinery.unknown import Unknown


class Place(Enum):
    """Where a user enters commands. The value says how a file gets there."""

    PYTHON = "save its text with `cluster.workspace.write_text(FILE, TEXT)`"
    CELL = "paste its text into a cell that begins with `%%manifest FILE`"
    TERMINAL = "paste its text into the editor after `vi FILE`"
    SANDBOX = "save it for Add files, or paste its text into the editor after `vi FILE`"


_PROJECTS = {
    "ingress-nginx": "ingress-nginx",
    "metrics-server": "minikube",
    "keda": "keda",
    "gateway-api": "gateway-api",
    "aws-ebs-csi-driver": "aws-ebs-csi-driver",
}
"""The addon that simulates each project, by the project's name in a URL."""
_MINIKUBE_ADDONS = {
    "ingress": "ingress-nginx",
    "metrics-server": "minikube",
    "default-storageclass": "minikube",
    "storage-provisioner": "minikube",
}
_ADMINISTRATION_PROGRAMS = frozenset(
    {
        *("kubeadm", "kubelet", "crictl", "ctr", "nerdctl", "containerd", "terraform"),
        *("systemctl", "journalctl", "service", "reboot", "swapoff", "modprobe", "sysctl", "iptables"),
        *("apt", "apt-get", "apt-cache", "apt-mark", "dpkg", "yum", "dnf", "snap"),
    }
)
INSTEAD_OF_ADMINISTRATION = "administering machines is not simulated; practice it on the nodes of kind or minikube"
_HAS_IMAGES = "skip it: the nodes already have every image that you build with `docker build`"
FORWARD = "to reach a Service, run `kubectl port-forward service/NAME 8080:PORT &`, and then `curl localhost:8080`"
_NOTHING_TO_STOP = "skip it: a simulated cluster need not be stopped or deleted"
_INSTEAD_OF_SUBCOMMAND = {
    "ip": "use a node's INTERNAL-IP from `kubectl get nodes -o wide`",
    "kubectl": "run `kubectl` by itself",
    "dashboard": "there is no dashboard here; `kubectl get all` lists your workloads",
    "ssh": "there is no login to a node here; `kubectl describe nodes` shows their state",
    **dict.fromkeys(("service", "tunnel"), FORWARD),
    **dict.fromkeys(("image", "load", "docker-env", "cache"), _HAS_IMAGES),
    **dict.fromkeys(("stop", "delete"), _NOTHING_TO_STOP),
}


@dataclass(frozen=True, slots=True)
class Surroundings:
    """Where a command was entered, and the names of the addons that its cluster has."""

    place: Place = Place.PYTHON
    addons: Collection[str] = ()
    unknown_kind: Callable[[str, str], Unknown | None] | None = None
    """On a copy, why the real cluster may serve a kind or resource that the copy does not, given its API group."""

    def instead_of_download(self, url: str, *, is_offline: bool = True) -> str:
        """Return the sentences that say how to go on without the file at *url*."""
        way = f"Open the URL in your browser, and {self.place.value}. Then use the file's name in place of the URL."
        if not is_offline:
            way = "Check the URL and your connection, or save the file and use its path."
        project = self.instead_of_project(url)
        return f"{project} For any other file: {way[0].lower()}{way[1:]}" if project else way

    def instead_of_project(self, reference: str) -> str:
        """Return a sentence on the addon for the project that a URL or a chart names, or "" if there is none."""
        project = next((project for project in _PROJECTS if project in reference), None)
        return f"If this is to install {project}, {self._instead_of_installing(_PROJECTS[project])}." if project else ""

    def instead_of_program(self, argv: Sequence[str]) -> str:
        """Return a clause that says what to do in place of a program that is not simulated."""
        program, *arguments = argv
        if program == "kustomize":
            return "use `kubectl kustomize`"
        if program == "git" and "clone" in arguments:
            way = f"open each file that you need in your browser, and {self.place.value}"
            project = self.instead_of_project(" ".join(arguments)).removesuffix(".")
            return f"{way}. {project}" if project else way
        if basename(program) in _ADMINISTRATION_PROGRAMS:
            return INSTEAD_OF_ADMINISTRATION
        if program not in ("minikube", "kind", "k3d"):
            return "`help` lists the simulated commands"
        if "addons" in arguments and "enable" in arguments:
            addon = next((_MINIKUBE_ADDONS[word] for word in arguments if word in _MINIKUBE_ADDONS), None)
            return self._instead_of_installing(addon) if addon else "this addon is not simulated; go on without it"
        known = (_INSTEAD_OF_SUBCOMMAND[word] for word in arguments if word in _INSTEAD_OF_SUBCOMMAND)
        return next(known, "skip it: this cluster is already running, as `kubectl get nodes` shows")

    def _instead_of_installing(self, addon: str) -> str:
        if addon in self.addons:
            return "skip it: the addon is already installed"
        if self.place in (Place.PYTHON, Place.CELL):
            return f'run `cluster.install("{addon}")` in Python instead'
        return "use the Sandbox, which has that addon; this cluster does not"
