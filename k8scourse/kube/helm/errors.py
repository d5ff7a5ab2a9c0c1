"""Helm's errors."""

from collections.abc import Iterator
from contextlib import contextmanager

from k8scourse.kube.kubectl.errors import KubectlError, missing_feature, source_location
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.yaml import ManifestError

Failure = (KubectlError, ApiError)
"""What can go wrong in a command: Helm's own errors, those of the shared client code, and rejected requests."""


class HelmError(KubectlError):
    """A Helm command has failed."""


def wrap(prefix: str, error: KubectlError | ApiError, *, bare: bool = False) -> HelmError:
    """Return *error* with *prefix* before its message, keeping its location."""
    message = f"{prefix}: {error.message}"
    return HelmError(message, place=source_location(error), missing=missing_feature(error), bare=bare)


@contextmanager
def wrapped(prefix: str) -> Iterator[None]:
    """Put *prefix* before the message of an error, as Go programs do on the way up."""
    try:
        yield
    except ManifestError as error:
        place = f"  at {error.source}:{error.line}:{error.column}" + (f": {error.remedy}" if error.remedy else "")
        raise HelmError(f"{prefix}: {error.kubectl_text}", place=place) from error
    except Failure as error:
        raise wrap(prefix, error) from error
