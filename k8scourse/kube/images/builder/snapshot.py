"""A copy-on-write file system that records a build step's changes as a layer.

As in overlayfs, the layer contains complete copies of new or modified files, and whiteouts for deleted ones.

Source: opencontainers/image-spec layer.md
"""

from k8scourse.kube.shell.tree import (
    EMPTY,
    ROOT,
    WHITEOUT,
    Directory,
    Node,
    Owner,
    find,
    get,
    parts_of,
    put,
    resolve,
)


class Snapshot:
    """A build step's merged file system (`root`) and its changes (`layer`)."""

    def __init__(self, root: Directory) -> None:
        self.root = root
        self.layer = EMPTY

    def write(self, path: str, node: Node) -> None:
        """Write *node* at the already resolved *path*. A directory replaces any existing contents."""
        parts = parts_of(path)
        hides = get(self.root, parts) is not None or get(self.layer, parts) is WHITEOUT
        self.root = put(self.root, parts, node)
        new = Directory(node.entries, node.mode, node.owner, hides) if isinstance(node, Directory) else node
        self.layer = put(self.layer, parts, new, self.root)

    def graft(self, path: str, after: Directory, new: Directory) -> None:
        """Replace the directory at *path* with *after*, and record the difference *new* in the layer."""
        parts = parts_of(path)
        self.root = put(self.root, parts, after)
        before = get(self.layer, parts)
        merged = apply_layer(before, new) if isinstance(before, Directory) and before.entries else new
        opaque = isinstance(before, Directory) and before.opaque
        self.layer = put(self.layer, parts, Directory(merged.entries, after.mode, after.owner, opaque), self.root)

    def remove(self, path: str) -> None:
        """Remove *path*, leaving a whiteout in the layer."""
        parts = parts_of(path)
        if get(self.root, parts) is None:
            return
        self.root = put(self.root, parts, None)
        self.layer = put(self.layer, parts, WHITEOUT, self.root)

    def set_directory(self, path: str, mode: int, owner: Owner) -> None:
        """Change a directory's mode and owner without changing its contents."""
        parts = parts_of(path)
        inside = get(self.root, parts)
        if isinstance(inside, Directory) and (inside.mode, inside.owner) != (mode, owner):
            self.root = put(self.root, parts, Directory(inside.entries, mode, owner))
            new = get(self.layer, parts)
            entries = new.entries if isinstance(new, Directory) else {}
            self.layer = put(self.layer, parts, Directory(entries, mode, owner), self.root)

    def make_directories(self, path: str, mode: int = 0o755, owner: Owner = ROOT) -> str:
        """Create *path* like mkdir -p and return the resolved path. Raises NotADirectoryError."""
        real = resolve(self.root, path)
        parts = parts_of(real)
        for end in range(1, len(parts) + 1):
            inside = get(self.root, parts[:end])
            if inside is None:
                self.write("/" + "/".join(parts[:end]), Directory({}, mode, owner))
            elif not isinstance(inside, Directory):
                raise NotADirectoryError(f"mkdir /{'/'.join(parts[:end])}: not a directory")
        return real

    def find(self, path: str) -> Node | None:
        """Return the node at *path*, following symlinks, or None."""
        return find(self.root, path)


def apply_layer(below: Directory, layer: Directory) -> Directory:
    """Return the result of applying *layer* on top of *below*."""
    if layer.opaque:
        return apply_layer(EMPTY, Directory(layer.entries, layer.mode, layer.owner))
    entries = {**below.entries}
    for name, node in layer.entries.items():
        under = entries.get(name)
        if node is WHITEOUT:
            entries.pop(name, None)
        elif isinstance(node, Directory):
            seen = apply_layer(under if isinstance(under, Directory) else EMPTY, node)
            entries[name] = Directory(seen.entries, seen.mode, seen.owner, opaque=under is WHITEOUT)
        else:
            entries[name] = node
    return Directory(entries, layer.mode, layer.owner)
