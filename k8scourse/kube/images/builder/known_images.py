"""A catalog of well-known base images: Google's distroless images and Docker Official Images.

Their content comes from data/, which records dates and sources. Only the files that affect a build or container startup
are listed; `installed` is the total size.
"""

import json
import re
from collections.abc import Mapping, Sequence
from functools import lru_cache
from importlib.resources import files
from typing import Any

from k8scourse.kube.images.builder.bases import BaseImage
from k8scourse.kube.images.builder.config import Config
from k8scourse.kube.images.image import ImageLayer
from k8scourse.kube.images.loading import GLIBC_LOADER, LIBC, MUSL_LOADER
from k8scourse.kube.images.reference import parse_image
from k8scourse.kube.shell.paths import DEFAULT_PATH
from k8scourse.kube.shell.tree import Binary, Directory, File, Link, Owner, find, parts_of, put, resolve, tree_of

_DISTROLESS = "gcr.io/distroless/"
_NONROOT = "65532"
_LATEST_DEBIAN = "debian13"
_LIBRARIES = "/usr/lib/x86_64-linux-gnu"
_END_OF_LIFE = {
    "debian9": "2022-07-01",
    "debian10": "2024-06-30",
    "debian11": "2024-09-03",
}
_RETIRED = {**{f"nodejs{major}": "nodejs22" for major in (14, 16, 18, 20)}, "java11": "java17"}
"""Runtimes that can still be pulled, and the oldest cataloged runtime that replaces them."""
_COMPRESSION_RATIO = 0.4
"""The estimated compression ratio of distroless images (nodejs24: 0.35, static: 0.6)."""
_NODEJS_COMPRESSED_SIZE = 54_000_000
"""The compressed size of the Node.js images, in bytes."""
_BUSYBOX_LAYER = ImageLayer("busybox of the debug images", 800_000)
_PARENT_IMAGE = {
    "base-nossl": "static",
    "base": "base-nossl",
    "cc": "base",
    "nodejs": "cc",
    "python3": "cc",
    "java-base": "base-nossl",
}
"""The parent of each distroless image."""
_DISTROLESS_FOLDERS = (
    *("/dev", "/etc", "/proc", "/run", "/sys", "/usr/bin", "/usr/lib", "/usr/local/bin"),
    *("/usr/local/lib", "/usr/sbin", "/usr/share", "/var/cache", "/var/lib", "/var/log", "/var/tmp"),
)
"""Distroless only unpacks its packages, so it lacks the top-level directories that the script of base-files creates."""
_FOLDERS = (*_DISTROLESS_FOLDERS, "/mnt", "/opt", "/srv")
"""Directories that exist in every distribution image, even if empty."""
BUSYBOX_FOLDERS = (
    *("/bin", "/dev", "/etc", "/home", "/lib", "/lib64", "/proc", "/sys", "/usr/bin", "/usr/sbin"),
    *("/var/spool/mail", "/var/www"),
)
"""The directories of BusyBox, which is no distribution, besides /root and /tmp."""
_SYSTEM_FOLDERS = {"busybox": BUSYBOX_FOLDERS, "alpine": (*_FOLDERS, "/media"), "debian": (*_FOLDERS, "/media")}
_UNLISTED = (
    *("/bin", "/etc", "/lib", "/lib64", "/sbin", "/usr/bin", "/usr/include", "/usr/lib", "/usr/local"),
    *("/usr/sbin", "/usr/share", "/var"),
)
"""The directories of an official image whose files are only partly listed."""
_GLIBC_VERSIONS = (
    (r"stretch|debian:?9|ubuntu:(16|xenial)", 24),
    (r"buster|debian:?10|ubuntu:(18|bionic)", 28),
    (r"bullseye|debian:?11|ubuntu:(20|focal)|golang:1\.1?[0-8]\b|rust:1\.([0-6]?\d|70)\b|gcc:(\d|1[01])\b", 31),
    (r"ubuntu:(22|jammy)", 35),
    (r"bookworm|debian:?12", 36),
    (r"", 41),
)
"""The minor version of glibc, by the first pattern that matches an image reference."""
_OFFICIAL_REPOSITORIES = (
    "docker.io/library",
    "docker.io/amd64",
    "mirror.gcr.io/library",
    "public.ecr.aws/docker/library",
)
_PYTHON_VERSIONS = {"debian9": "3.5", "debian10": "3.7", "debian11": "3.9", "debian12": "3.11", "debian13": "3.13"}
_TAGS = ("latest", "nonroot", "debug", "debug-nonroot")
TRACKED_PROGRAMS = frozenset(
    (
        *("apk", "apt", "apt-get", "bash", "curl", "dpkg", "g++", "gcc", "git", "go", "java", "make", "node", "npm"),
        *("npx", "pip", "pip3", "python", "python3", "sudo", "vim", "wget", "yarn", "yum"),
        *("dnf", "flask", "groupadd", "groupmod", "gunicorn", "microdnf", "useradd", "usermod", "uvicorn"),
    )
)
"""Common programs whose presence or absence is known for every cataloged image."""


@lru_cache(maxsize=8)
def _data(name: str) -> dict[str, Any]:
    return json.loads(files("k8scourse.kube.images").joinpath(f"data/{name}.json").read_text(encoding="utf-8"))


@lru_cache(maxsize=256)
def known_image(reference: str) -> BaseImage | None:
    """Return the image for a normalized reference, or None if it is not in the catalog."""
    parsed = parse_image(reference)
    if parsed.repository.startswith(_DISTROLESS):
        return _distroless(reference, parsed.repository.removeprefix(_DISTROLESS), parsed.tag or "latest")
    registry, _, name = parsed.repository.rpartition("/")
    if registry not in _OFFICIAL_REPOSITORIES:
        return None
    for entry in _data("base_images")["images"]:
        if entry["image"] == name and entry.get("tag", "") in parsed.tag:
            return _official(reference, entry, parsed.tag)
    return None


def is_missing(reference: str) -> bool:
    """Return whether the image is known not to exist. Only the distroless catalog is complete enough to tell."""
    repository = parse_image(reference).repository
    return repository.startswith(_DISTROLESS) and known_image(reference) is None


def _libc(reference: str) -> File:
    version = next(minor for pattern, minor in _GLIBC_VERSIONS if re.search(pattern, reference))
    return File(None, 2_000_000, 0o755, binary=Binary(glibc=version))


def _distroless(reference: str, name: str, tag: str) -> BaseImage | None:
    family, _, debian = name.partition("-debian")
    debian = f"debian{debian}" if debian else _LATEST_DEBIAN
    variant = re.sub(r"-(amd64|arm64|arm|s390x|ppc64le|riscv64)$", "", tag)
    note, python = "", _PYTHON_VERSIONS.get(debian, "")
    if family in ("java", "nodejs"):
        # These retired images had the version in the tag, as in java:11-debug.
        variant = re.sub(r"^\d+-?", "", variant) or "latest"
    packages = _data("distroless")["packages"]
    if debian in _END_OF_LIFE:
        note, debian = f"{name} has not been updated since {_END_OF_LIFE[debian]}", "debian12"
    if family == "nodejs":
        note, family = f"{_DISTROLESS}{name} has not been updated since 2023-04-04", "nodejs24"
        debian = _LATEST_DEBIAN
    elif family.startswith("nodejs") and debian == "debian12":
        note, debian = f"{name} has not been updated since 2026-02-27", _LATEST_DEBIAN
    if family == "python3" or family.startswith("java"):
        note = note or (f"{name} has not been updated since 2026" if debian == "debian12" else "")
        debian = _LATEST_DEBIAN
    if family == "java":
        family, note = "java21", f"{name} has no version in its name and is not updated any more"
    if family in _RETIRED:
        note, family = (
            f"{name} is no longer updated; its files are approximated with {_RETIRED[family]}",
            _RETIRED[family],
        )
        debian = _LATEST_DEBIAN
    found = packages.get(f"{family}-{debian}")
    if found is None or variant not in _TAGS:
        return None
    return _image(reference, family, debian, variant, found, note, python)


def _image(
    reference: str, family: str, debian: str, variant: str, packages: Mapping[str, str], note: str, python: str
) -> BaseImage:
    debug, nonroot = variant.startswith("debug"), variant.endswith("nonroot")
    entrypoint = ("/busybox/sh",) if debug else None
    env = {"PATH": DEFAULT_PATH, "SSL_CERT_FILE": "/etc/ssl/certs/ca-certificates.crt"}
    if debug:
        env["PATH"] += ":/busybox"
    content = _common_files(debian, packages)
    if "libc6" in packages:
        content[LIBC] = _libc(reference)
    if debug:
        content |= {f"/busybox/{name}": File(None, 0, 0o755) for name in ("busybox", *_busybox())}
    if family.startswith("nodejs"):
        entrypoint = ("/nodejs/bin/node",)
        content |= {"/nodejs/bin/node": File(None, 126_595_440, 0o755), "/nodejs/LICENSE": File(None, 0)}
    elif family == "python3":
        entrypoint, env["LANG"] = (f"/usr/bin/python{python}",), "C.UTF-8"
        content |= {
            entrypoint[0]: File(None, 0, 0o755),
            "/usr/bin/python3": Link(entrypoint[0]),
            "/usr/bin/python": Link(entrypoint[0]),
        }
    elif family.startswith("java"):
        env["LANG"] = "C.UTF-8"
        content["/etc/ssl/certs/java/cacerts"] = File(None, 0)
        if family != "java-base":
            entrypoint = ("/usr/bin/java", "-jar")
            version = packages[f"temurin-{family.removeprefix('java')}-jre"]
            env["JAVA_VERSION"] = version.partition("+")[0].removesuffix(".0")
            content |= _java(family.removeprefix("java"), "jdk" if debug else "jre")
    root = _tree(content, debian == "debian13", _DISTROLESS_FOLDERS)
    user, workdir = (_NONROOT, "/home/nonroot") if nonroot else ("0", "/")
    installed = _data("distroless")["installed"].get(f"{family}-{debian}", 0)
    layers = _layers(family, debian, debug=debug)
    return BaseImage(
        reference,
        Config(env=env, entrypoint=entrypoint, user=user, workdir=workdir),
        root,
        is_cataloged=True,
        knows_programs=True,
        installed=installed,
        size=sum(layer.size for layer in layers),
        layers=layers,
        packages=packages,
        note=note,
    )


def _layers(family: str, debian: str, *, debug: bool) -> tuple[ImageLayer, ...]:
    """Return an image's layers, including those shared with its parents, or () if its size is unknown."""
    size = _compressed_size(family, debian)
    if not size:
        return ()
    kind = "nodejs" if family.startswith("nodejs") else family
    below = _layers(_PARENT_IMAGE[kind], debian, debug=False) if kind in _PARENT_IMAGE else ()
    own = ImageLayer(f"{_DISTROLESS}{family}-{debian}", size - sum(layer.size for layer in below))
    return (*below, own, *((_BUSYBOX_LAYER,) if debug else ()))


def _compressed_size(family: str, debian: str) -> int:
    if family.startswith("nodejs"):
        return _NODEJS_COMPRESSED_SIZE
    return round(_data("distroless")["installed"].get(f"{family}-{debian}", 0) * _COMPRESSION_RATIO)


def _busybox() -> list[str]:
    return _data("programs")["busybox"].split()


def _java(major: str, kind: str) -> dict[str, File | Link]:
    home = f"/usr/lib/jvm/temurin-{major}-{kind}-amd64"
    programs = ("java", "keytool", "jfr", "rmiregistry", *(("javac", "jar", "jshell") if kind == "jdk" else ()))
    return {
        **{f"{home}/bin/{name}": File(None, 0, 0o755) for name in programs},
        f"{home}/lib/jexec": File(None, 0, 0o755),
        f"{home}/lib/jspawnhelper": File(None, 0, 0o755),
        f"{home}/lib/security/cacerts": Link("/etc/ssl/certs/adoptium/cacerts"),
        "/usr/bin/java": Link(f"{home}/bin/java"),
        "/etc/ssl/certs/adoptium/cacerts": Link("/etc/ssl/certs/java/cacerts"),
    }


def _common_files(debian: str, packages: Mapping[str, str]) -> dict[str, File | Link]:
    number, codename = ("13", "trixie") if debian == "debian13" else ("12", "bookworm")
    content: dict[str, File | Link] = {
        "/etc/passwd": File(
            "root:x:0:0:root:/root:/sbin/nologin\n"
            "nobody:x:65534:65534:nobody:/nonexistent:/sbin/nologin\n"
            "nonroot:x:65532:65532:nonroot:/home/nonroot:/sbin/nologin\n"
        ),
        "/etc/group": File("root:x:0:\nnobody:x:65534:\ntty:x:5:\nstaff:x:50:\nnonroot:x:65532:\n"),
        "/etc/nsswitch.conf": File("hosts: files dns\n"),
        "/etc/os-release": File(
            f'PRETTY_NAME="Distroless"\nNAME="Debian GNU/Linux"\nID="debian"\nVERSION_ID="{number}"\n'
            f'VERSION="Debian GNU/Linux {number} ({codename})"\n'
        ),
        "/etc/ssl/certs/ca-certificates.crt": File(None, 220_000),
        "/etc/mime.types": File(None, 70_000),
        "/etc/services": File(None, 12_000),
        "/usr/share/zoneinfo/UTC": File(None, 114),
        "/usr/share/zoneinfo/Europe/Berlin": File(None, 2_298),
    }
    for name, version in packages.items():
        content[f"/var/lib/dpkg/status.d/{name}"] = File(f"Package: {name}\nVersion: {version}\n")
    if "libc6" in packages:
        content["/usr/lib64/ld-linux-x86-64.so.2"] = File(None, 225_000, 0o755)
    for package, library in (
        ("libssl3", "libssl.so.3"),
        ("libssl3t64", "libssl.so.3"),
        ("libstdc++6", "libstdc++.so.6"),
        ("libgcc-s1", "libgcc_s.so.1"),
        ("zlib1g", "libz.so.1"),
    ):
        if package in packages:
            content[f"{_LIBRARIES}/{library}"] = File(None, 100_000)
    return content


def _tree(content: Mapping[str, File | Link], merged: bool, folders: Sequence[str]) -> Directory:
    """Build a root filesystem that has *folders*. With *merged*, /bin, /lib and others link into /usr."""
    root = tree_of({})
    if not merged:
        content = {path.replace("/usr/lib64/", "/lib64/"): node for path, node in content.items()}
    for path, node in content.items():
        root = put(root, path[1:].split("/"), node)
    for name in ("bin", "sbin", "lib", "lib64") if merged else ():
        root = put(root, [name], Link(f"usr/{name}"))
        if name not in root.entries["usr"].entries:  # type: ignore[union-attr]
            root = put(root, ["usr", name], Directory())
    for path in folders:
        if find(root, path) is None:
            root = put(root, parts_of(resolve(root, path)), Directory())
    root = put(root, ["tmp"], Directory({}, 0o1777))
    if "/var/tmp" in folders:
        root = put(root, ["var", "tmp"], Directory({}, 0o1777))
    root = put(root, ["root"], Directory({}, 0o700))
    owner = Owner(int(_NONROOT), int(_NONROOT))
    return put(root, ["home"], Directory({"nonroot": Directory({}, 0o700, owner)}))


def _official(reference: str, entry: Mapping[str, Any], tag: str) -> BaseImage:
    """Build a docker.io/library image from its catalog entry."""
    system = entry["system"]
    content: dict[str, File | Link] = {}
    programs = entry.get("programs", "").split()
    place = "/usr/local/go/bin" if "go" in programs else "/usr/local/bin"
    if system == "debian":
        known = _data("programs")["debian"]
        setuid = set(known["setuid"].split())
        content |= {
            f"/usr/{folder}/{name}": File(None, 0, 0o4755 if name in setuid else 0o755)
            for folder in ("bin", "sbin")
            for name in known[folder].split()
        }
        content[LIBC] = _libc(reference)
        content["/usr/lib64/ld-linux-x86-64.so.2"] = File(None, 225_000, 0o755)
    else:
        content["/bin/busybox"] = File(None, 800_000, 0o755)
        content |= {
            f"/bin/{name}": Link("/bin/busybox") for name in _busybox() if name not in ("dpkg", "dpkg-deb", "rpm")
        }
    # The other variants of BusyBox are statically linked.
    if system == "busybox" and not re.search("musl|uclibc", tag):
        content[GLIBC_LOADER] = File(None, 225_000, 0o755)
    if system == "alpine":
        content[MUSL_LOADER] = File(None, 650_000, 0o755)
        content["/sbin/apk"] = File(None, 0, 0o755)
    for name in programs:
        shared = name in ("git", "curl", "wget", "gcc", "g++", "make", "pkg-config")
        content[f"{'/usr/bin' if shared else place}/{name}"] = File(None, 0, 0o755)
    if entry.get("entrypoint"):
        content[f"/usr/local/bin/{entry['entrypoint'][0]}"] = File(None, 400, 0o755)
    accounts = _data("base_images")["accounts"][system]
    user = entry.get("user", "")
    if entry["image"] == "ubuntu" and not re.match(r"1|2[0-2]|trusty|xenial|bionic|focal|jammy", tag):
        user = "ubuntu:x:1000:1000:Ubuntu:/home/ubuntu:/bin/bash"
    content["/etc/passwd"] = File(accounts["passwd"] + (f"{user}\n" if user else ""))
    content["/etc/group"] = File(accounts["group"] + (f"{user.split(':')[0]}:x:1000:\n" if user else ""))
    env = {"PATH": DEFAULT_PATH, **entry.get("env", {})}
    if version := re.match(r"\d+(\.\d+)*", tag):
        env |= {
            name: version[0]
            for image, name in (("node", "NODE_VERSION"), ("python", "PYTHON_VERSION"), ("golang", "GOLANG_VERSION"))
            if entry["image"] == image
        }
    root = _tree(content, system == "debian", _SYSTEM_FOLDERS[system])
    root = put(
        root, ["home"], Directory({user.partition(":")[0]: Directory({}, 0o755, Owner(1000, 1000))} if user else {})
    )
    if "GOPATH" in env:
        root = put(root, parts_of(env["GOPATH"]), Directory({}, 0o1777))
    has = {*programs, *(name.rpartition("/")[2] for name in content)}
    return BaseImage(
        reference,
        Config(
            env=env,
            entrypoint=tuple(entry["entrypoint"]) if "entrypoint" in entry else None,
            cmd=tuple(entry["cmd"]),
            workdir=entry.get("workdir", ""),
        ),
        root,
        is_cataloged=True,
        unknown_paths=_UNLISTED,
        lacks=frozenset(TRACKED_PROGRAMS - has),
        size=entry.get("compressed", 0),
        installed=entry.get("installed", 0),
        note="Node 14 reached end of life on 2023-04-30" if entry["image"] == "node" and tag.startswith("14") else "",
    )
