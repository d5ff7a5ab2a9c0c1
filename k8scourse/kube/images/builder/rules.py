"""The Dockerfile lint rules of ``docker build --check``.

Rule names and messages match BuildKit's output. The DL numbers identify the equivalent hadolint rules.
"""

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import NamedTuple

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.machinery.go_format import go_quote

_CHECK = re.compile(r"(?i)check\s*=\s*(.+)")
RULE_PAGES = "https://docs.docker.com/reference/build-checks/"


class LintRule(NamedTuple):
    """A lint rule."""

    message: Callable[..., str]
    hadolint: str = ""
    experimental: bool = False


class LintFinding(NamedTuple):
    """A rule violation in the instruction that starts on *line*."""

    rule: str
    line: int
    message: str

    @property
    def hadolint(self) -> str:
        """The ID of the equivalent hadolint rule, or "" if there is none."""
        if self.rule == "MultipleInstructionsDisallowed":
            return {"CMD": "DL4003", "ENTRYPOINT": "DL4004", "HEALTHCHECK": "DL3012"}[self.message.split()[1].upper()]
        return RULES[self.rule].hadolint

    @property
    def url(self) -> str:
        """The URL of the rule's documentation."""
        words = "".join(f"-{letter.lower()}" if letter.isupper() else letter for letter in self.rule)
        return f"{RULE_PAGES}{words.replace('j-s-o-n', 'json').removeprefix('-')}/"


def _did_you_mean(word: str) -> str:
    return f" (did you mean {word}?)" if word else ""


RULES: Mapping[str, LintRule] = {
    "StageNameCasing": LintRule(
        lambda name: f"Stage name '{name}' should be lowercase",
    ),
    "FromAsCasing": LintRule(
        lambda start, word: f"'{word}' and '{start}' keywords' casing do not match",
    ),
    "NoEmptyContinuation": LintRule(
        lambda: "Empty continuation line",
    ),
    "ConsistentInstructionCasing": LintRule(
        lambda name, casing: f"Command '{name}' should match the case of the command majority ({casing})",
    ),
    "DuplicateStageName": LintRule(
        lambda name: f"Duplicate stage name {go_quote(name)}, stage names should be unique",
        "DL3024",
    ),
    "ReservedStageName": LintRule(
        lambda name: f"Stage name should not use the same name as reserved stage {go_quote(name)}",
        "DL3063",
    ),
    "JSONArgsRecommended": LintRule(
        lambda name: f"JSON arguments recommended for {name} to prevent unintended behavior related to OS signals",
        "DL3025",
    ),
    "MaintainerDeprecated": LintRule(
        lambda: "Maintainer instruction is deprecated in favor of using label",
        "DL4000",
    ),
    "UndefinedArgInFrom": LintRule(
        lambda name, near: f"FROM argument '{name}' is not declared{_did_you_mean(near)}",
    ),
    "WorkdirRelativePath": LintRule(
        lambda path: f"Relative workdir {go_quote(path)} can have unexpected results if the base image changes",
        "DL3000",
    ),
    "UndefinedVar": LintRule(
        lambda name, near: f"Usage of undefined variable '${name}'{_did_you_mean(near and f'${near}')}",
    ),
    "MultipleInstructionsDisallowed": LintRule(
        lambda name: (
            f"Multiple {name} instructions should not be used in the same stage because only the last one will be used"
        ),
    ),
    "LegacyKeyValueFormat": LintRule(
        lambda name: f'"{name} key=value" should be used instead of legacy "{name} key value" format',
    ),
    "InvalidBaseImagePlatform": LintRule(
        lambda image, expected, actual: (
            f"Base image {image} was pulled with platform {go_quote(actual)}, "
            f"expected {go_quote(expected)} for current build"
        ),
    ),
    "RedundantTargetPlatform": LintRule(
        lambda platform: (
            f"Setting platform to predefined {platform} in FROM is redundant as this is the default behavior"
        ),
    ),
    "SecretsUsedInArgOrEnv": LintRule(
        lambda name, key: f"Do not use ARG or ENV instructions for sensitive data ({name} {go_quote(key)})",
        "DL3064",
    ),
    "InvalidDefaultArgInFrom": LintRule(
        lambda name: f"Default value for ARG {name} results in empty or invalid base image name",
    ),
    "FromPlatformFlagConstDisallowed": LintRule(
        lambda platform: f"FROM --platform flag should not use constant value {go_quote(platform)}",
        "DL3029",
    ),
    "CopyIgnoredFile": LintRule(
        lambda verb, path: f"Attempting to {verb} file {go_quote(path)} that is excluded by .dockerignore",
    ),
    "InvalidDefinitionDescription": LintRule(
        lambda name, key: f"Comment for {name} should follow the format: `# {key} <description>`",
        experimental=True,
    ),
    "ExposeProtoCasing": LintRule(
        lambda port: f"Defined protocol '{port}' in EXPOSE instruction should be lowercase",
    ),
    "ExposeInvalidFormat": LintRule(
        lambda port: f"EXPOSE instruction should not define an IP address or host-port mapping, found '{port}'",
    ),
}
"""BuildKit's 22 checks by name."""


@dataclass(slots=True)
class CheckOptions:
    """The options of a `# check=skip=...;error=true;experimental=...` directive."""

    skip: set[str] = field(default_factory=set)
    experimental: set[str] = field(default_factory=set)
    error: bool = False


def read_options(text: str) -> CheckOptions:
    """Parse a check directive. Raises BuildError."""
    options = CheckOptions()
    for part in text.strip().split(";", 2) if text.strip() else ():
        name, mark, value = part.partition("=")
        if not mark:
            raise BuildError(f"invalid check option {go_quote(part)}")
        words = {word.strip() for word in value.split(",")}
        if name.strip() == "skip":
            options.skip = words
        elif name.strip() == "experimental":
            options.experimental = words
        elif name.strip() == "error":
            options.error = value.strip() in ("1", "t", "T", "true", "TRUE", "True")
        else:
            raise BuildError(f"invalid check option {go_quote(name.strip())}")
    return options


class Linter:
    """Collects findings."""

    def __init__(self, options: CheckOptions) -> None:
        self.options = options
        self.findings: list[LintFinding] = []

    def report(self, rule: str, line: int, *parts: str, comments: tuple[str, ...] = ()) -> None:
        """Record a violation of *rule* at *line*, unless a file-level or inline directive skips it."""
        skip, experimental = self.options.skip, self.options.experimental
        directive = next((found[1] for comment in comments if (found := _CHECK.fullmatch(comment))), "")
        with suppress(BuildError):  # an invalid inline directive is treated as a comment
            own = read_options(directive.split(" ")[0])
            skip, experimental = skip | own.skip, experimental | own.experimental
        names = {rule, "all"}
        if (RULES[rule].experimental and not names & experimental) or (not RULES[rule].experimental and names & skip):
            return
        finding = LintFinding(rule, line, RULES[rule].message(*parts))
        if finding not in self.findings:
            self.findings.append(finding)

    def raise_on_findings(self) -> None:
        """Raise BuildError if there are findings and error=true is set."""
        if self.options.error and self.findings:
            rules = ", ".join(sorted({finding.rule for finding in self.findings}))
            raise BuildError(f"lint violation found for rules: {rules}")
