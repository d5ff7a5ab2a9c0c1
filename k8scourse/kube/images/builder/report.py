"""Build output in the style of `docker build`: steps, sizes, warnings and error locations."""

from typing import TYPE_CHECKING

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.run_step import DECLARED, SIMULATED

if TYPE_CHECKING:
    from k8scourse.kube.images.builder.builder import Build, CompletedStep

_UNITS = (("GB", 1_000_000_000), ("MB", 1_000_000), ("kB", 1_000))
_WIDTH = 76
_CONTEXT_LINES = 2
"""The number of context lines shown before and after an error."""


def size_text(size: int) -> str:
    """Format a size with three significant digits as Docker does: 12.3MB, 5.41kB, 17B."""
    for unit, factor in _UNITS:
        if size >= factor:
            return f"{float(f'{size / factor:.3g}'):g}{unit}"
    return f"{size}B"


def report(build: Build) -> str:
    """Format the complete output of *build*."""
    lines = [_from(build), *(_step(done) for done in build.steps)] if build.plan.target else []
    if build.findings:
        lines.append(f"{len(build.findings)} warning{'s' if len(build.findings) > 1 else ''} found:")
        lines += [f" - {finding.rule}: {finding.message} (line {finding.line})" for finding in build.findings]
    if build.error is not None:
        return "\n".join([*lines, format_error(build.error, build.request.dockerfile)])
    size = f"{size_text(build.size)} on top of {build.base.reference}"
    return "\n".join([*lines, f"built: {size}, starts {list(build.config.argv) or 'nothing'}"])


def _from(build: Build) -> str:
    note = f"  ({build.base.note})" if build.base.note else ""
    return f"FROM {', '.join(build.plan.pulled) or 'scratch'}{note}"


def _step(done: CompletedStep) -> str:
    layer = done.layer
    text = f"[{layer.step.stage}] {' '.join(layer.step.text.split())}"
    text = f"{text[: _WIDTH - 3]}..." if len(text) > _WIDTH else text
    state = "CACHED" if done.cached else size_text(layer.size)
    certain = layer.outcome.kind in (SIMULATED, DECLARED)
    return f"{text:<{_WIDTH}} {state:>8}{'' if certain else '  (what it does is not simulated)'}"


def format_error(error: BuildError, dockerfile: str) -> str:
    """Format an error with a Dockerfile excerpt, as BuildKit does."""
    shown = [error.log] if error.log else []
    if error.line:
        end = error.end or error.line
        lines = dockerfile.split("\n")
        first, last = max(error.line - _CONTEXT_LINES, 1), min(end + _CONTEXT_LINES, len(lines))
        shown += [f"Dockerfile:{error.line}", "-" * 20]
        for number in range(first, last + 1):
            mark = ">>>" if error.line <= number <= end else "   "
            shown.append(f"{number:4} | {mark} {lines[number - 1]}".rstrip())
        shown.append("-" * 20)
    return "\n".join([*shown, f"ERROR: failed to solve: {error}"])
