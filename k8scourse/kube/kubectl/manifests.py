"""Read manifests as kubectl does, tracking the source location of each field."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.kinds.decoding.unmarshal import unmarshal
from k8scourse.kube.kinds.decoding.unmarshal_errors import DecodeErrorCollector, Mismatch, UnmarshalError
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl.discovery import NoKindMatchError
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import fieldpath, unstructured
from k8scourse.kube.machinery import yaml as manifest_yaml
from k8scourse.kube.machinery.error_locations import invalid_fields, position_of
from k8scourse.kube.machinery.go_format import go_json, go_quote
from k8scourse.kube.machinery.merge_patch import cannot_unmarshal
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.limits import Budget

STDIN = "STDIN"

_METADATA = (None, "metadataOnlyObject", "metadata")
"""The Go field context for metadata decoding errors (cli-runtime, metadata_decoder.go)."""
_DISABLE_VALIDATION_HINT = "; if you choose to ignore these errors, turn validation off with --validate=false"


class Source(NamedTuple):
    """Manifest text and its name in messages."""

    name: str
    text: str
    generated_by: str = ""
    """The command that prints the text, if its lines are not those of a file."""


class ManifestObject(NamedTuple):
    """One object of a document."""

    value: dict[str, Any]
    source: str
    document: Any
    """The Document of machinery.yaml with its positions."""
    within: tuple[str | int, ...] = ()
    """The object's path in the document (an item of a List)."""

    def location(self, path: Sequence[str | int]) -> str:
        """The line `  at FILE:LINE:COLUMN` of the field at *path*, or of its nearest ancestor in the file."""
        return self._format_location(tuple(path), name=True)

    def value_location(self, path: fieldpath.Path) -> str:
        """Return the source location of the value at *path*."""
        return self._format_location(path, name=False)

    def _format_location(self, path: fieldpath.Path, *, name: bool) -> str:
        # List items are nested within the document.
        position = position_of(self.document.positions, (*self.within, *path), name=name)
        return f"  at {self.document.source}:{position.line}:{position.column}"

    def error_locations(self, error: ApiError) -> str:
        """Return the distinct source locations of the fields in *error*, or ""."""
        errors = invalid_fields(self.value, error.message, (cause.get("field") or "" for cause in error.causes))
        lines: dict[str, None] = {}
        for failure in errors:
            # A field that the server has filled in has no line in the file.
            if failure.path[0] in self.value:
                # With a single error, the message already names the field.
                suffix = f" ({failure.field})" if len(errors) > 1 else ""
                lines[self._format_location(failure.path, name=failure.name) + suffix] = None
        return "\n".join(lines)


def kustomize(session: Session, directory: str) -> str:
    """Return the manifests that the kustomization in *directory* produces. Raises KubectlError."""
    # Imported on first use, to keep startup fast.
    from k8scourse.kube.kustomize.build import MAX_STEPS, build
    from k8scourse.kube.kustomize.kustomization import KustomizeError

    budget = Budget(MAX_STEPS)
    try:
        objects = build(session.files.workspace, directory, lambda text: session.terminal.err(f"{text}\n"), budget)
    except KustomizeError as error:
        if "://" in directory or directory.startswith("github.com/"):
            session.console.notes.append(session.files.surroundings.instead_of_download(directory))
        raise KubectlError(error.message, place=error.place, missing=error.missing) from error
    finally:
        session.console.steps += MAX_STEPS - budget.remaining
    return "---\n".join(map(manifest_yaml.dump_yaml, objects))


def read(source: Source, *, validate: bool) -> Iterator[ManifestObject]:
    """Yield the objects in *source*, flattening lists and skipping empty documents.

    Raises KubectlError with a source location for an invalid document. With *validate*, a missing apiVersion or kind is
    reported as a validation error.
    """
    for found in _decode_documents(source, validate=validate):
        if isinstance(found, KubectlError):
            raise found
        yield found


def _decode_documents(source: Source, *, validate: bool) -> Iterator[ManifestObject | KubectlError]:
    """Yield the objects in *source*, or an error for each undecodable document. Fatal errors are raised.

    Source: cli-runtime pkg/resource/visitor.go (StreamVisitor.Visit).
    """
    for document in _documents(source):
        manifest = ManifestObject(document.value, source.name, document)
        if validate:
            _validate(manifest)
        if (error := _object_error(manifest) or _metadata_error(manifest)) is not None:
            yield error
        else:
            yield from _flatten(manifest)


def read_with_errors(source: Source, *, validate: bool) -> Iterator[ManifestObject | KubectlError]:
    """Yield the objects in *source*, yielding errors instead of raising them so that other files are still
    processed.
    """
    try:
        yield from _decode_documents(source, validate=validate)
    except KubectlError as error:
        yield error


def _documents(source: Source) -> Iterator[manifest_yaml.Document]:
    """Yield documents in order, and raise KubectlError at the first one that cannot be parsed."""
    try:
        yield from manifest_yaml.read_documents(source.text, source.generated_by or source.name)
    except manifest_yaml.ManifestError as error:
        # Real kubectl has already applied the preceding documents at this point.
        lines = source.text.split("\n")[: error.line - 1]
        starts = [number for number, line in enumerate(lines) if line.startswith("---")]
        if starts:
            # Reparse up to the last separator before the error.
            yield from manifest_yaml.read_documents("\n".join(lines[: starts[-1]]), source.name)
        place = f"  at {source.name}:{error.line}:{error.column}"
        if error.remedy:
            place += f": {error.remedy}"
        raise KubectlError(f"error parsing {source.name}: {error.kubectl_text}", place=place) from error


def _validate(manifest: ManifestObject) -> None:
    if errors := _type_meta_errors(manifest.value):
        text = f"[{', '.join(errors)}]" if len(errors) > 1 else errors[0]
        name = go_quote(manifest.source)
        raise KubectlError(
            f"error validating {name}: error validating data: {text}{_DISABLE_VALIDATION_HINT}",
            place=manifest.location(()),
        )


def _object_error(manifest: ManifestObject) -> KubectlError | None:
    """Return an error if the document is not a Kubernetes object."""
    value: Any = manifest.value
    if not isinstance(value, dict):
        # The message names the Go type that kubectl uses to detect lists.
        return _decode_error(manifest, cannot_unmarshal(value, "unstructured.detector"))
    return None if value.get("kind") else _decode_error(manifest, f"Object 'Kind' is missing in '{go_json(value)}'")


def _metadata_error(manifest: ManifestObject) -> KubectlError | None:
    """Return an error if a metadata field has the wrong type. kubectl checks this client-side."""
    errors = DecodeErrorCollector()
    if manifest.value.get("metadata") is not None:
        try:
            unmarshal(manifest.value["metadata"], "meta/v1.ObjectMeta", _METADATA, errors)
        except UnmarshalError as error:
            errors.save(str(error))
    if errors.first is None:
        return None
    path = errors.first.path if isinstance(errors.first, Mismatch) else ("metadata",)
    return _decode_error(manifest, str(errors.first), path)


def _decode_error(manifest: ManifestObject, text: str, path: fieldpath.Path = ()) -> KubectlError:
    return KubectlError(f"unable to decode {go_quote(manifest.source)}: {text}", place=manifest.value_location(path))


def _type_meta_errors(value: Any) -> list[str]:
    """Validate apiVersion and kind client-side (kubectl/pkg/validation/validation.go)."""
    if not isinstance(value, dict):
        return ["invalid object to validate"]
    errors: list[str] = []
    for key in ("apiVersion", "kind"):
        if value.get(key) is None:
            errors.append(f"{key} not set")
        elif not isinstance(value[key], str):
            errors.append(f"{key} isn't string type")
    return errors


def _flatten(manifest: ManifestObject) -> Iterator[ManifestObject]:
    value = manifest.value
    # A kind that merely ends in List has no items.
    if not (value["kind"].endswith("List") and isinstance(value.get("items"), list)):
        yield manifest
        return
    for index, item in enumerate(value["items"]):
        inner = ManifestObject(item, manifest.source, manifest.document, (*manifest.within, "items", index))
        if (error := _object_error(inner)) is not None:
            raise error
        yield from _flatten(inner)


def resource_of(session: Session, manifest: ManifestObject) -> ResourceInfo:
    """The resource of a manifest's apiVersion and kind; KubectlError with kubectl's two lines if there is none."""
    value = manifest.value
    try:
        return session.resource_of(value.get("apiVersion") or "", value["kind"])
    except NoKindMatchError as error:
        raise KubectlError(
            f"resource mapping not found for name: {go_quote(unstructured.string_field(value, 'name'))} "
            f"namespace: {go_quote(unstructured.string_field(value, 'namespace'))} from {go_quote(manifest.source)}: "
            # The commonest reason: the definition of a custom resource is in the same file, or not applied yet.
            f"{error.message}\nensure CRDs are installed first",
            place=manifest.location(("kind",)),
        ) from error
