"""Runs the command of a RUN instruction in the shell, and records what could not be simulated."""

import getopt
from dataclasses import replace
from functools import partial
from posixpath import basename, dirname

from k8scourse.kube.images.builder.bases import BaseImage
from k8scourse.kube.images.builder.file_commands import CommandFailedError, CommandInvocation
from k8scourse.kube.images.builder.packages import MANAGERS
from k8scourse.kube.images.builder.snapshot import Snapshot
from k8scourse.kube.images.builder.steps import RunCommand
from k8scourse.kube.images.image import Image
from k8scourse.kube.images.loading import LoadError, binary_of, shell_load_error
from k8scourse.kube.shell.events import Wait, Write
from k8scourse.kube.shell.filesystem import NOT_FOUND, FileSystem
from k8scourse.kube.shell.interpreter import Shell
from k8scourse.kube.shell.kernel import BUILT_IN_PROGRAMS, Kernel
from k8scourse.kube.shell.limits import ScriptLimitError, join
from k8scourse.kube.shell.machine import Machine, ProgramResult
from k8scourse.kube.shell.owners import home_of, owner_of
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.process import WRITE, Identity
from k8scourse.kube.shell.programs import UTILITIES
from k8scourse.kube.shell.tree import Directory, File, Node, find, resolve
from k8scourse.kube.shell.words import UnsupportedScriptError

_REQUIRE_FILES = ("cp", "mv", "rm", "mkdir", "touch", "chmod", "chown", "ln")
"""Programs for which a missing file fails the build. Others often read system files that the catalog omits."""


class _LayerFileSystem(FileSystem):
    """Records every change in the layer of a build step."""

    creates_parents = False

    def __init__(self, snapshot: Snapshot) -> None:
        super().__init__(root=snapshot.root)
        self._snapshot = snapshot

    def store(self, path: str, node: Node | None) -> None:
        path = resolve(self.root, path, follow=False)
        if node is None:
            self._snapshot.remove(path)
        elif isinstance(node, Directory) and self.is_directory(path):
            self._snapshot.set_directory(path, node.mode, node.owner)
        else:
            self._snapshot.write(path, node)
        self.root = self._snapshot.root


class Script(Kernel):
    """The process of a RUN step. Unsimulated programs are assumed to succeed."""

    shell_name = "/bin/sh: 1"

    def __init__(self, step: RunCommand, target: Snapshot, base: BaseImage) -> None:
        super().__init__()
        self.step = step
        self.target = target
        self.base = base
        self.unknown: list[str] = []
        """Commands whose effects are not known."""
        self.notes: list[str] = []
        self.log = ""

    def run(self) -> int:
        """Run the command and return its exit code."""
        step, files = self.step, _LayerFileSystem(self.target)
        files.owner = owner_of(step.user, files.root)
        variables = {"HOME": home_of(files.owner.user, files.root), **step.env}
        machine = Machine(variables, files, directory=step.workdir, listed=True, gnu=True, load_error=self._load_error)
        if files.owner.user:
            machine.refuses = partial(self._write_error, machine)
        shell = Shell(machine, self)
        try:
            for event in self.schedule(shell.start(step.argv)):
                if isinstance(event, Wait):
                    self.advance(event)
                elif isinstance(event, Write):
                    self.log = join((self.log, event.text))
        except UnsupportedScriptError, ScriptLimitError, RecursionError:
            return self._assume_success(step.argv[-1].strip().partition("\n")[0], machine).code
        return shell.code

    @property
    def _knows_changes(self) -> bool:
        return not (self.unknown or self.base.has_unknown_files)

    def _load_error(self, name: str, machine: Machine) -> LoadError | None:
        """Return why a script cannot be executed, or None. A builder may emulate other platforms for binaries."""
        if "/" not in name or not self._knows_changes:
            return None
        base = self.base
        image = Image(
            tree=machine.files.root,
            knows_files=True,
            is_open=not base.knows_programs,
            lacks=base.lacks,
            unknown_paths=base.unknown_paths,
        )
        search = machine.variables.get("PATH", "")
        is_binary = binary_of(image, name, search, machine.directory)
        return None if is_binary else shell_load_error(image, search, name, machine.directory)

    def _write_error(self, machine: Machine, path: str) -> str:
        """Return "Permission denied" if a user other than root certainly cannot write *path*, or ""."""
        root, owner = machine.files.root, machine.files.owner
        parent = dirname(path)
        while find(root, parent) is None:
            parent = dirname(parent)
        # Owners can change a mode, and any group may be one of the user's supplementary groups.
        for node in filter(None, (find(root, path), find(root, parent))):
            user = Identity(owner.user, owner.group, (node.owner.group,), frozenset())
            if node.owner.user == owner.user or user.may(WRITE, node):
                return ""
        unlisted = (*self.base.unknown_paths, *(one.target for one in self.step.mounts))
        if is_within(path, "/dev"):
            return ""
        if not self._knows_changes or any(is_within(path, one) for one in unlisted):
            self._assume_success(f"whether UID {owner.user} may write to {parent}", machine)
            return ""
        return "Permission denied"

    def _assume_success(self, command: str, machine: Machine) -> ProgramResult:
        if command not in self.unknown:
            self.unknown.append(command)
            self.notes.append(command)
        # The command may have created any file or directory.
        machine.listed, machine.files.creates_parents = False, True
        return ProgramResult()

    def result_of(self, argv: list[str], machine: Machine) -> ProgramResult:
        name = basename(argv[0])
        try:
            if name in MANAGERS:
                return self._run_build_tool(argv, machine)
            if name == "install":
                return self._install(argv, machine)
            # An unlisted source may be a directory, so no empty file must take its place.
            is_new_copy = name in ("cp", "mv") and not isinstance(machine.files.find(machine.path(argv[-1])), File)
            result = self.call(UTILITIES.get(name), argv, replace(machine, listed=True) if is_new_copy else machine)
        except UnsupportedScriptError:
            return self._assume_success(" ".join(argv), machine)
        is_uncertain = self.unknown or (NOT_FOUND in result.errors and name not in _REQUIRE_FILES)
        if result.code and is_uncertain and name != "false":
            return self._assume_success(" ".join(argv), machine)
        return result

    def _install(self, argv: list[str], machine: Machine) -> ProgramResult:
        """Run install(1) of GNU coreutils for one file or for directories, as the commands that it combines."""
        try:
            pairs, operands = getopt.gnu_getopt(argv[1:], "cdDm:o:g:")
        except getopt.GetoptError:
            return self._assume_success(" ".join(argv), machine)
        options = dict(pairs)
        if "-d" in options and operands:
            targets = operands
            commands = [["mkdir", "-p", *targets]]
        elif len(operands) == 2:
            source, target = operands
            is_folder = machine.files.is_directory(machine.path(target))
            targets = [f"{target}/{basename(source)}" if is_folder else target]
            commands = [["mkdir", "-p", dirname(machine.path(targets[0]))]] if "-D" in options else []
            commands.append(["cp", source, *targets])
        else:
            return self._assume_success(" ".join(argv), machine)
        commands.append(["chmod", options.get("-m", "755"), *targets])
        if owner := options.get("-o", "") + (f":{options['-g']}" if "-g" in options else ""):
            commands.append(["chown", owner, *targets])
        results = (self.result_of(command, machine) for command in commands)
        return next((result for result in results if result.code), ProgramResult())

    def _run_build_tool(self, argv: list[str], machine: Machine) -> ProgramResult:
        call = CommandInvocation(argv, self.target, machine.directory, machine.variables, self.step.user)
        call.is_certain, call.write_error = self.base.is_cataloged, machine.write_error
        call.knows_changes = self._knows_changes
        try:
            is_simulated = MANAGERS[basename(argv[0])](call)
        except CommandFailedError as error:
            return ProgramResult(error.code, errors=f"{error}\n")
        finally:
            machine.files.root = self.target.root
        self.notes += call.notes
        return ProgramResult() if is_simulated else self._assume_success(" ".join(argv), machine)

    def lacks(self, program: str, machine: Machine) -> bool:
        if program in BUILT_IN_PROGRAMS or self.unknown or not (self.base.knows_programs or program in self.base.lacks):
            return False
        folders = machine.variables.get("PATH", "").split(":")
        places = [machine.path(program)] if "/" in program else [f"{folder}/{program}" for folder in folders]
        return not any(isinstance(find(self.target.root, place), File) for place in places)

    def not_found(self, argv: list[str]) -> str:
        program = argv[0]
        return f"{self.shell_name}: {program}: not found\n"
