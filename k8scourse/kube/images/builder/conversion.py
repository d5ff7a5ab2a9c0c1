"""Converts a stage's instructions to image configuration changes and build steps.

Source: moby/buildkit frontend/dockerfile/dockerfile2llb (convert.go dispatch..., convert_copy.go, validations.go)
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from posixpath import basename
from typing import Any

from k8scourse.kube.images.builder import instructions as known
from k8scourse.kube.images.builder.context import BuildContext
from k8scourse.kube.images.builder.copying import CopyRule
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.instructions import Copy, Instruction
from k8scourse.kube.images.builder.matching import NO_PATH, has_wildcards, matches, read_patterns
from k8scourse.kube.images.builder.mounts import Mount, read_mount
from k8scourse.kube.images.builder.ports import read_port
from k8scourse.kube.images.builder.rules import Linter
from k8scourse.kube.images.builder.signals import check_signal
from k8scourse.kube.images.builder.stages import BuildStage
from k8scourse.kube.images.builder.steps import CopyFiles, CopySource, MakeDirectory, RunCommand, StepMount
from k8scourse.kube.images.builder.suggestions import nearest
from k8scourse.kube.images.builder.variables import Lexer, WordError, heredoc_lexer
from k8scourse.kube.shell.modes import InvalidModeError, read_mode
from k8scourse.kube.shell.paths import absolute, absolute_keeping_slash, clean

_SECRET = re.compile(r"(?i)(?:_|^)(?:apikey|auth|credential|credentials|key|password|pword|passwd|secret|token)(?:_|$)")
_HARMLESS = re.compile(r"(?i)(?:_|^)(?:public|file|version)(?:_|$)")
_REMOTE = ("http://", "https://")
_GIT = re.compile(r"(?:git@|git://|ssh://)|https?://[^#?]*\.git(?:[#?]|$)")
_NOT_IN_ENV = ("BUILDKIT_SBOM_SCAN_CONTEXT", "BUILDKIT_SBOM_SCAN_STAGE")


def _merge_variables(variables: Mapping[str, str], new: Mapping[str, str]) -> dict[str, str]:
    """Return *variables* with *new* ones at the end. The order affects name suggestions."""
    return {**{name: value for name, value in variables.items() if name not in new}, **new}


class Converter:
    """Processes a stage's instructions in order."""

    def __init__(
        self,
        lexer: Lexer,
        linter: Linter,
        context: BuildContext,
        build_arguments: Mapping[str, str],
        global_arguments: Mapping[str, str],
    ) -> None:
        self.lexer = lexer
        self.linter = linter
        self.context = context
        self.build_arguments = build_arguments
        self.global_arguments = global_arguments
        self._current: Instruction | None = None
        self._handlers: dict[type[Instruction], Callable[[BuildStage, Any], None]] = {
            known.Arg: self._arg,
            known.Cmd: self._cmd,
            known.Copy: self._copy,
            known.Entrypoint: self._entrypoint,
            known.Env: self._env,
            known.Expose: self._expose,
            known.Healthcheck: self._healthcheck,
            known.Label: self._label,
            known.Maintainer: self._maintainer,
            known.Onbuild: self._onbuild,
            known.Run: self._run,
            known.Shell: self._shell,
            known.StopSignal: self._stop_signal,
            known.User: self._user,
            known.Volume: self._volume,
            known.Workdir: self._workdir,
        }

    def convert(self, stage: BuildStage) -> None:
        """Process all instructions in *stage*, whose base must be resolved. Raises BuildError."""
        stage.config = stage.config.with_path()
        # The parent stage's ENV overrides its ARG, regardless of their order.
        stage.variables = _merge_variables(stage.variables, stage.config.env)
        for instruction in stage.instructions:
            self._current = instruction
            try:
                expanded = instruction.expanded(lambda word, of=instruction: self._expand(stage, of, word))
                self._handlers[type(instruction)](stage, expanded if expanded != instruction else instruction)
            except BuildError as error:
                raise error.at(instruction.line, instruction.end) from None
        stage.done = True

    def _expand(self, stage: BuildStage, instruction: Instruction, word: str, lexer: Lexer | None = None) -> str:
        try:
            found = (lexer or self.lexer).expand(word, stage.variables)
        except WordError as error:
            self._report_unknown(stage, instruction, error.unknown)
            raise
        self._report_unknown(stage, instruction, found.unknown)
        return found.text

    def _report_unknown(self, stage: BuildStage, instruction: Instruction, names: set[str]) -> None:
        for name in sorted(names - stage.arguments):
            if name not in _NOT_IN_ENV:
                near = nearest(name, stage.variables)
                self._report("UndefinedVar", instruction, name, near)

    def _report(self, rule: str, instruction: Instruction, *parts: str) -> None:
        self.linter.report(rule, instruction.line, *parts, comments=instruction.comments)

    def _env(self, stage: BuildStage, instruction: known.Env) -> None:
        self._check_pairs(instruction)
        for pair in instruction.pairs:
            self._check_secret("ENV", pair.name, instruction)
        new = {pair.name: pair.value for pair in instruction.pairs}
        stage.variables = _merge_variables(stage.variables, new)
        stage.config = replace(stage.config, env={**stage.config.env, **new})

    def _label(self, stage: BuildStage, instruction: known.Label) -> None:
        self._check_pairs(instruction)
        new = {pair.name: pair.value for pair in instruction.pairs}
        stage.config = replace(stage.config, labels={**stage.config.labels, **new})

    def _check_pairs(self, instruction: known.Env) -> None:
        for pair in instruction.pairs:
            if pair.old_form:
                self._report("LegacyKeyValueFormat", instruction, instruction.name)

    def _check_secret(self, name: str, key: str, instruction: Instruction) -> None:
        if _SECRET.search(key) and not _HARMLESS.search(key):
            self._report("SecretsUsedInArgOrEnv", instruction, name, key)

    def _arg(self, stage: BuildStage, instruction: known.Arg) -> None:
        for name, value in instruction.pairs:
            self._check_secret("ARG", name, instruction)
            if name in self.build_arguments:
                value = self.build_arguments[name]
            elif value is None:
                value = self.global_arguments.get(name)
            else:
                value = self._expand(stage, instruction, value)
            stage.arguments = stage.arguments | {name}
            if value is not None and name not in _NOT_IN_ENV:
                stage.variables = _merge_variables(stage.variables, {name: value})

    def _check_single_use(self, stage: BuildStage, instruction: Instruction) -> None:
        kind = instruction.name.upper()
        if kind in stage.used:
            # Report the earlier instruction, which is the one that is overridden.
            self.linter.report(
                "MultipleInstructionsDisallowed", stage.used[kind], instruction.name, comments=instruction.comments
            )
        stage.used[kind] = instruction.line

    def _argv(self, stage: BuildStage, instruction: known.CommandLine) -> tuple[str, ...]:
        self._check_single_use(stage, instruction)
        if not instruction.shell:
            return instruction.argv
        if not stage.config.shell:
            self._report("JSONArgsRecommended", instruction, instruction.name)
        return stage.config.in_shell(instruction.argv)

    def _cmd(self, stage: BuildStage, instruction: known.Cmd) -> None:
        stage.config = replace(stage.config, cmd=self._argv(stage, instruction) or None)

    def _entrypoint(self, stage: BuildStage, instruction: known.Entrypoint) -> None:
        argv = self._argv(stage, instruction)
        cmd = stage.config.cmd if "CMD" in stage.used else None
        stage.config = replace(stage.config, entrypoint=argv or None, cmd=cmd)

    def _healthcheck(self, stage: BuildStage, instruction: known.Healthcheck) -> None:
        self._check_single_use(stage, instruction)
        stage.config = replace(stage.config, healthcheck=instruction.config)

    def _shell(self, stage: BuildStage, instruction: known.Shell) -> None:
        stage.config = replace(stage.config, shell=instruction.argv)

    def _user(self, stage: BuildStage, instruction: known.User) -> None:
        stage.config = replace(stage.config, user=instruction.text)

    def _stop_signal(self, stage: BuildStage, instruction: known.StopSignal) -> None:
        check_signal(instruction.text)
        stage.config = replace(stage.config, stop_signal=instruction.text)

    def _maintainer(self, stage: BuildStage, instruction: known.Maintainer) -> None:
        """Do nothing, because the author does not affect containers."""

    def _onbuild(self, stage: BuildStage, instruction: known.Onbuild) -> None:
        stage.config = replace(stage.config, onbuild=(*stage.config.onbuild, instruction.text))

    def _volume(self, stage: BuildStage, instruction: known.Volume) -> None:
        if not all(instruction.paths):
            raise BuildError("VOLUME specified can not be an empty string")
        stage.config = replace(stage.config, volumes=stage.config.volumes | set(instruction.paths))

    def _expose(self, stage: BuildStage, instruction: known.Expose) -> None:
        words = [word for text in instruction.ports for word in self.lexer.expand(text, stage.variables).words]
        ports = {
            port for word in words for port in read_port(word, lambda rule, text: self._report(rule, instruction, text))
        }
        stage.config = replace(stage.config, exposed=stage.config.exposed | ports)

    def _workdir(self, stage: BuildStage, instruction: known.Workdir) -> None:
        if not stage.has_workdir and not instruction.text.startswith("/"):
            self._report("WorkdirRelativePath", instruction, instruction.text)
        stage.has_workdir = True
        before = stage.config.workdir or "/"
        # An absolute path is not normalized.
        path = instruction.text if instruction.text.startswith("/") else absolute(instruction.text, before)
        stage.config = replace(stage.config, workdir=path)
        if path != "/":
            step = MakeDirectory(*self._common(stage, instruction), path=path, owner=stage.config.user)
            stage.steps.append(step)

    def _common(self, stage: BuildStage, instruction: Instruction) -> tuple[str, int, int, str, str]:
        name = instruction.name.upper()
        return name, instruction.line, instruction.end, instruction.source, stage.name

    def _run(self, stage: BuildStage, instruction: known.Run) -> None:
        argv = instruction.argv
        if instruction.heredocs:
            first = instruction.heredocs[0]
            if re.fullmatch(r"\d*<<-?\s*\S+", argv[0].strip()):
                # the body alone is the script; with #! it is a file that is run
                argv = (f"/dev/pipes/{first.name}",) if first.text.startswith("#!") else (first.text,)
            else:
                argv = (argv[0] + "".join(f"\n{body.content}{body.name}" for body in instruction.heredocs),)
        mounts = [read_mount(text, lambda word: self._expand(stage, instruction, word)) for text in instruction.mounts]
        for mount in mounts:
            source = self._source_stage(stage, mount.stage)
            if source is not None and not source.done:
                raise BuildError(
                    f'cannot mount from stage "{mount.stage}" to "{mount.target}", '
                    "stage needs to be defined before current command"
                )
        step = RunCommand(
            *self._common(stage, instruction),
            argv=stage.config.in_shell(argv) if instruction.shell else argv,
            env=stage.variables,
            user=stage.config.user,
            workdir=stage.config.workdir or "/",
            mounts=tuple(self._mount(stage, mount) for mount in mounts),
        )
        stage.steps.append(step)

    def _mount(self, stage: BuildStage, mount: Mount) -> StepMount:
        directory = stage.config.workdir or "/"
        target = absolute(mount.target, directory)
        if mount.kind == "secret" and not mount.target:
            target = f"/run/secrets/{mount.name or 'default'}"
        elif target == "/" and mount.kind not in ("secret", "ssh"):
            raise BuildError('invalid mount target "/"')
        return StepMount(mount.kind, self._source_stage(stage, mount.stage), absolute(mount.source), target)

    def _source_stage(self, stage: BuildStage, name: str) -> BuildStage | None:
        """Return the stage or image that *name* refers to in the current instruction."""
        return stage.sources.get((id(self._current), name))

    def _copy(self, stage: BuildStage, instruction: Copy) -> None:
        origin = self._source_stage(stage, instruction.stage)
        if origin is not None and not origin.done:
            raise BuildError(
                f'cannot copy from stage "{instruction.stage}", '
                f'it needs to be defined before current stage "{stage.name}"'
            )
        try:
            mode = read_mode(instruction.chmod) if instruction.chmod else None
        except InvalidModeError as error:
            raise BuildError(str(error)) from error
        rule = CopyRule(
            mode=mode,
            mode_text=instruction.chmod if instruction.chmod and mode is None else "",
            exclude=read_patterns(instruction.exclude),
        )
        texts = tuple(
            (
                body.name,
                self._expand(stage, instruction, body.text, heredoc_lexer(self.lexer)) if body.expand else body.text,
            )
            for body in instruction.contents
        )
        self._check_checksum(instruction)
        unpack = instruction.is_add if instruction.unpack is None else instruction.unpack
        step = CopyFiles(
            *self._common(stage, instruction),
            origin=origin,
            sources=tuple(
                self._source(instruction, path, replace(rule, unpack=unpack)) for path in instruction.sources
            ),
            texts=texts,
            destination=absolute_keeping_slash(instruction.destination, stage.config.workdir or "/"),
            chown=instruction.chown,
            rule=rule,
            link=instruction.link and not instruction.chmod,
        )
        stage.steps.append(step)

    def _check_checksum(self, instruction: Copy) -> None:
        if instruction.checksum and len(instruction.sources) != 1:
            raise BuildError("checksum can't be specified for multiple sources")
        if instruction.checksum and not instruction.sources[0].startswith(_REMOTE):
            raise BuildError("checksum requires HTTP(S) or Git sources")

    def _source(self, instruction: Copy, path: str, rule: CopyRule) -> CopySource:
        if _GIT.match(path) or path.startswith(_REMOTE):
            kind = "git ref" if _GIT.match(path) else "URL"
            if not instruction.is_add:
                raise BuildError(f"source can't be a {kind} for COPY")
            # A Git repository or an unpacked archive has files whose names are unknown.
            is_file = kind == "URL" and not instruction.unpack
            return CopySource(
                path, rule, download=(basename(path.partition("?")[0]) or "__unnamed__") if is_file else ""
            )
        if not instruction.stage:
            self._check_ignored(instruction, path)
        if not instruction.parents:
            return CopySource(absolute(path) + ("/" if path.endswith("/") and clean(path) != "/" else ""), rule)
        start, pivot, pattern = path.partition("/./")
        if not pivot:
            start, pattern = "/", path
        pattern = absolute(pattern)
        required = "" if has_wildcards(start) or has_wildcards(pattern) else absolute(start + pattern)
        # With the source ".", the pattern is empty and nothing is copied, without an error.
        include = read_patterns([pattern[1:]]) or (NO_PATH,)
        return CopySource(absolute(start), replace(rule, include=include), required=required)

    def _check_ignored(self, instruction: Copy, path: str) -> None:
        """Report a source that .dockerignore excludes. The check is skipped if there are exceptions (!)."""
        patterns = self.context.patterns
        if any(pattern.includes for pattern in patterns):
            return
        path = clean(path)
        if path in (".", "/") and not any(pattern.text in ("*", "**", "**/*") for pattern in patterns):
            return
        if matches(patterns, path)[0]:
            self._report("CopyIgnoredFile", instruction, "Add" if instruction.is_add else "Copy", path)
