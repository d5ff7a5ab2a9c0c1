"""The kubectl entry point, which runs a command line and returns its Output."""

from collections.abc import Callable, Generator, Sequence
from contextlib import closing, suppress
from functools import partial
from importlib import import_module

from k8scourse.host.workspace import MemoryWorkspace, Workspace
from k8scourse.kube.apiserver.request import SUPERUSER, Request, Response
from k8scourse.kube.component_helpers.annotations import ReadListener, ignore_read
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.kubectl import command_table, help_texts
from k8scourse.kube.kubectl.api import Api, Handler
from k8scourse.kube.kubectl.command_line import Arguments, HelpRequested, Parser, find_command, split, suggestions
from k8scourse.kube.kubectl.discovery import Discovery, NoKindMatchError
from k8scourse.kube.kubectl.errors import (
    AggregateError,
    KubectlError,
    NotSimulatedError,
    PreformattedError,
    SilentExitError,
    UnknownOutcomeError,
    UnknownResourceTypeError,
    UsageError,
    exit_code,
    flatten,
    message_of,
    missing_feature,
    terminal_text,
    unsimulated_kind_notes,
)
from k8scourse.kube.kubectl.files import Files
from k8scourse.kube.kubectl.kube_config import KubeConfig, KubeContext, new_config
from k8scourse.kube.kubectl.output import CommandFailure, Output, Terminal, WrittenObject
from k8scourse.kube.kubectl.session import FALSE_WORDS, TRUE_WORDS, Clock, Console, Session
from k8scourse.kube.machinery import duration
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.unknown import Unknown, exit_code_with
from k8scourse.kube.next_steps import Surroundings
from k8scourse.kube.shell.events import INTERRUPTED, Event, Events, Interrupted, Wait, Write
from k8scourse.kube.shell.kernel import DeadlineExceeded

Run = Callable[[Session], Events | None]
Connect = Callable[[str, Arguments], Session]
"""Returns the session for a command path and its arguments, which must include kubectl's global flags."""
ClientProgram = Callable[[list[str], Terminal, Connect], None]
"""Another client, such as Helm, that uses kubectl's configuration and connection."""

_MODULES = {
    "annotate": "metadata",
    "api-resources": "api_resources",
    "api-versions": "api_resources",
    "cordon": "drain",
    "create token": "create_token",
    "rollout pause": "rollout_pause",
    "rollout resume": "rollout_pause",
    "set serviceaccount": "set_service_account",
    "top node": "top",
    "top pod": "top",
    "label": "metadata",
    "uncordon": "drain",
}
_DEPRECATED_FLAGS = {
    "cpu-percent": "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for "
    "milliCPU).",
    "record": "--record will be removed in the future",
}
"""pflag writes these as soon as the flag is read."""
_REQUEST_LOG_LEVEL = 6
_SUBMITTING_COMMANDS = ("apply", "create", "replace", "patch", "exec", "install", "upgrade")
"""These send the content of their files to the cluster. For others, such as `delete`, a file only names objects."""
_BAD_TIMEOUT = (
    "Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding "
    "time unit (e.g. 1s | 2m | 3h)"
)


class Kubectl:
    """A kubectl client for one API server and one user."""

    def __init__(
        self,
        handler: Handler,
        clock: Clock,
        workspace: Workspace | None = None,
        *,
        user: str = SUPERUSER,
        groups: tuple[str, ...] | None = None,
        schemas: Schemas | None = None,
        on_read: ReadListener = ignore_read,
        on_failure: Callable[[str], None] | None = None,
        config: KubeConfig | None = None,
        surroundings: Surroundings | None = None,
    ) -> None:
        """Create a client.

        Args:
            handler: Handles API requests.
            clock: Advances virtual time while a command waits.
            workspace: Resolves paths and URLs. The default is empty and cannot access the host or the network.
            user: The username for requests.
            groups: The user's groups, or None for the defaults.
            schemas: The schemas used by apply and explain.
            on_read: Called when a command reads an annotation.
            on_failure: Called with the error message when a command fails.
            config: The kubeconfig that `kubectl config` modifies.
            surroundings: What a refusal's advice depends on.
        """
        self._handler = handler
        self._clock = clock
        self._workspace = workspace or MemoryWorkspace()
        self._schemas = schemas or Schemas()
        self._user = user
        self._groups = groups
        self._on_read = on_read
        self._on_failure = on_failure
        self._discovery = Discovery()
        self._namespace = ""
        self._token = ""
        self._console = Console()
        self._surroundings = surroundings or Surroundings()
        self._config = config or new_config(user)

    def _unknown_kind(self, error: Exception) -> Unknown | None:
        """Return why an error about a kind may not occur on the real cluster of which this is a copy."""
        cause, ask = error.__cause__ or error, self._surroundings.unknown_kind
        return ask(*cause.wanted) if ask and isinstance(cause, UnknownResourceTypeError | NoKindMatchError) else None

    def use_in_cluster_config(self, namespace: str, token: str | None) -> None:
        """Use the in-cluster configuration of a pod in *namespace*. Without a *token*, connections fail."""
        self._namespace, self._token = namespace, token or ""
        # Real kubectl then falls back to localhost:8080, where the connection is refused.
        if token is None:
            self._handler = _refuse_connection

    def run(
        self, command_line: str | Sequence[str], stdin: str | None = None, program: ClientProgram | None = None
    ) -> Output:
        """Run *command_line*, a string or argument list, with *stdin* for `-f -`. A *program* replaces kubectl.

        Command and API errors are reported in the Output. Any other exception indicates a bug and is raised.
        """
        command = self.start(command_line, stdin, Console(), program)
        while True:
            try:
                event = next(command)
            except StopIteration as end:
                return end.value
            if isinstance(event, Wait):
                advance(self._clock, event)

    def start(
        self,
        command_line: str | Sequence[str],
        stdin: str | None,
        console: Console,
        program: ClientProgram | None = None,
    ) -> Generator[Event, None, Output]:
        """Like `run`, but yield the command's output and requests as they occur."""
        self._console = console
        # Commands share no state except the discovery cache.
        terminal = Terminal()
        api = Api(self._handler, terminal, self._user, self._groups)
        code, missing = 0, ""
        failures: tuple[CommandFailure, ...] = ()
        unknown, stated = None, ""
        # Filled incrementally, so that writes before a failure are reported too.
        written: list[WrittenObject] = []
        try:
            words = split(command_line) if isinstance(command_line, str) else list(command_line)
            connect = partial(self._session, api, terminal, stdin, written)
            if events := (program or self._dispatch)(words, terminal, connect):
                with closing(events):
                    for event in events:
                        yield from (Write(text, is_error) for is_error, text in terminal.take())
                        yield event
        except Interrupted:
            code = INTERRUPTED
        except DeadlineExceeded:
            yield from (Write(text, is_error) for is_error, text in terminal.take())
            raise
        except (KubectlError, ApiError, AggregateError, PreformattedError, SilentExitError) as error:
            terminal.err(terminal_text(error))
            if self._on_failure is not None:
                self._on_failure(terminal_text(error))
            code, missing = exit_code(error), missing_feature(error)
            failures = tuple(map(_as_failure, flatten(error)))
            unknown = api.unknown
            for part in flatten(error):
                if isinstance(part, UnknownOutcomeError):
                    unknown, stated = part.unknown, str(part.unknown)
                elif gap := self._unknown_kind(part):
                    unknown = gap
                    api.failure_notes.append(str(gap))
            console.notes += (note for note in (*unsimulated_kind_notes(error), *api.failure_notes) if note != stated)
        unknown = unknown or api.unknown_output or api.left_out
        # An error that states what is unknown needs no note about it.
        console.notes += (note for note in dict.fromkeys(api.notes) if note != stated)
        yield from (Write(text, is_error) for is_error, text in terminal.take())
        return Output(
            stdout=terminal.stdout,
            stderr=terminal.stderr,
            exit_code=exit_code_with(unknown, code),
            status=api.status,
            warnings=tuple(api.warnings),
            object=api.object,
            missing=missing or console.missing,
            unknown=unknown,
            failures=failures,
            notes=tuple(console.notes),
            written=tuple(written),
            terminal=terminal.text,
        )

    def _dispatch(self, words: list[str], terminal: Terminal, connect: Connect) -> Events | None:
        # Copied lines often begin with the program's name.
        if words and words[0] == "kubectl":
            words = words[1:]
        # Flags may precede the command: `kubectl -n web get pods`.
        name, rest = find_command(words, command_table.flags_of(""))
        if name is None:
            return self._without_command(rest, terminal)
        if name == "help":
            # `help get` is `get --help`.
            name, rest = (rest[0], [*rest[1:], "--help"]) if rest else (None, rest)
            if name is None:
                return terminal.out(help_texts.overview())
        if name == "options":
            return terminal.out(help_texts.flags("kubectl", command_table.flags_of("")))
        if name not in command_table.REAL_COMMANDS:
            raise _unknown_command(name)
        command, rest = find_subcommand(name, rest)
        if command in command_table.SUBCOMMANDS:
            return self._without_subcommand(command, rest, terminal)
        if command not in command_table.COMMANDS:
            raise NotSimulatedError(f"`kubectl {command}`")
        return self._run(command, rest, terminal, connect)

    def _without_command(self, words: list[str], terminal: Terminal) -> None:
        # Parse only to report invalid flags.
        with suppress(HelpRequested):
            Parser("kubectl", command_table.flags_of("")).parse(words)
        terminal.out(help_texts.overview())

    def _without_subcommand(self, command: str, words: list[str], terminal: Terminal) -> None:
        """`kubectl set` alone shows its subcommands and fails; so does an unknown one (DefaultSubCommandRun)."""
        try:
            arguments = Parser(f"kubectl {command}", command_table.flags_of("")).parse(words)
        except HelpRequested:
            return terminal.out(help_texts.subcommands(command))
        if arguments.words:
            text = go_quote(" ".join(arguments.words))
            raise UsageError(f"kubectl {command}", f"unknown command {text}")
        terminal.out(help_texts.subcommands(command))
        raise SilentExitError

    def _run(self, command: str, words: list[str], terminal: Terminal, connect: Connect) -> Events | None:
        path, flags = f"kubectl {command}", command_table.flags_of(command)
        for entry in command_table.OMITTED_FLAGS.get(command, "").split():
            name, _, short = entry.partition("/")
            if any(word.partition("=")[0] == f"--{name}" or (short and word[:2] == f"-{short}") for word in words):
                raise NotSimulatedError(f"the flag --{name} of {path!r}")
        try:
            arguments = Parser(path, flags).parse(words)
        except HelpRequested:
            return terminal.out(help_texts.usage(command, flags))
        for name in filter(arguments.changed, _DEPRECATED_FLAGS):
            terminal.err(f"Flag --{name} has been deprecated, {_DEPRECATED_FLAGS[name]}\n")
        session = connect(path, arguments)
        _warn_deprecated_dry_run(session)
        _request_managed_fields(session)
        _check_flags_of_a_write(session)
        # Import lazily to keep startup fast.
        run: Run = import_module(f"k8scourse.kube.kubectl.commands.{_module(command)}").run
        return run(session)

    def _session(
        self,
        api: Api,
        terminal: Terminal,
        stdin: str | None,
        written: list[WrittenObject],
        path: str,
        arguments: Arguments,
    ) -> Session:
        # `kubectl config` must work even if the current context is invalid.
        is_config = path.startswith("kubectl config ")
        context = KubeContext() if is_config else self._config.resolve_context(arguments, self._workspace)
        session = Session(
            command=path,
            arguments=arguments,
            api=api,
            discovery=self._discovery,
            clock=self._clock,
            terminal=terminal,
            files=Files(self._workspace, self._surroundings),
            schemas=self._schemas,
            stdin=stdin,
            namespace=arguments["namespace"] or self._namespace or context.namespace or "default",
            namespace_given=bool(arguments["namespace"]),
            written=written,
            on_read=self._on_read,
            config=self._config,
            console=self._console,
            request_timeout=_timeout(arguments["request-timeout"]),
        )
        is_trial = session.flag("local") or (session.flag("dry-run") or "none") not in ("none", *FALSE_WORDS)
        self._console.process.submits = path.split()[1] in _SUBMITTING_COMMANDS and not is_trial
        if not is_config:
            session.reject_flags(*command_table.UNSUPPORTED_FLAGS)
        if arguments["v"]:
            self._console.notes.append("Of kubectl's own log (-v), only the requests of level 6 are simulated.")
        if int(arguments["v"] or 0) >= _REQUEST_LOG_LEVEL:
            api.log_clock = lambda: self._clock.now
        # A token on the command line wins over the one that is mounted in the pod.
        if token := arguments["token"] or self._token or session.config.tokens.get(context.user):
            api.use_token(token)
        if not context.cluster and not self._token:
            api.use_handler(_refuse_connection)
        _impersonate(session)
        return session


def advance(clock: Clock, wait: Wait, must_stop: Callable[[], bool] = lambda: False) -> None:
    """Advance the clock until a waiting process must be resumed, or until *must_stop* holds."""
    start = clock.now
    clock.run_until(lambda: clock.now > start and (wait.watches or must_stop()), max(wait.until - start, 0))


def _refuse_connection(_: Request) -> Response:
    text = "The connection to the server localhost:8080 was refused - did you specify the right host or port?"
    raise KubectlError(text, bare=True)


def _module(command: str) -> str:
    # One module handles all `create` generators.
    if command.startswith("create ") and command not in _MODULES:
        return "create_generated"
    if command.startswith("config "):
        return "config"
    return _MODULES.get(command, command.replace("-", "_").replace(" ", "_"))


def find_subcommand(name: str, rest: list[str]) -> tuple[str, list[str]]:
    """Resolve a subcommand such as `create deployment`, and return it with the remaining arguments."""
    # `apply` works alone, and has subcommands.
    if name == "apply" and rest and rest[0] in command_table.APPLY_COMMANDS:
        return f"apply {rest[0]}", rest[1:]
    if name == "create":
        # `create -f deployment.yaml` has no kind, `create deployment web` has one.
        word, others = find_command(rest, command_table.flags_of("create"))
        kind = command_table.CREATE_ALIASES.get(word or "", word or "")
        if kind not in command_table.CREATE_KINDS:
            return name, rest
        name, rest = f"create {kind}", others
    if name not in command_table.SUBCOMMANDS:
        return name, rest
    word, others = find_command(rest, command_table.flags_of(""))
    command = command_table.SUBCOMMAND_ALIASES.get(f"{name} {word}", f"{name} {word}")
    known = command.removeprefix(f"{name} ") in command_table.SUBCOMMANDS[name]
    # The parent command reports unknown subcommands.
    return (command, others) if known else (name, rest)


def _unknown_command(name: str) -> KubectlError:
    text = f'unknown command {go_quote(name)} for "kubectl"'
    also = command_table.SUGGEST_FOR
    # Suggest synonyms such as `ls` as well as similar spellings.
    close = suggestions(name, command_table.REAL_COMMANDS, lambda command: name.lower() in also.get(command, ()))
    if close:
        text += "\n\nDid you mean this?\n" + "".join(f"\t{command}\n" for command in close)
    return KubectlError(text)


def _warn_deprecated_dry_run(session: Session) -> None:
    """Warn about deprecated --dry-run values (GetDryRunStrategy)."""
    value = session.flag("dry-run")
    if value == "unchanged":
        # klog includes the upstream source line number in the message.
        line, text = 719, "--dry-run is deprecated and can be replaced with --dry-run=client."
    elif value in TRUE_WORDS or value in FALSE_WORDS:
        line, today = (733, "client") if value in TRUE_WORDS else (736, "none")
        text = f"--dry-run={value} is deprecated (boolean value) and can be replaced with --dry-run={today}."
    else:
        return
    session.log_warning("helpers.go", line, text)


def _check_flags_of_a_write(session: Session) -> None:
    """Reject an invalid --dry-run, --validate or --output now, and not after an object has been changed."""
    if session.flag("dry-run") is None:
        return
    session.dry_run()
    session.field_validation()
    # `delete` has a rule of its own.
    if session.flag("output") and session.command != "kubectl delete":
        from k8scourse.kube.kubectl.printers.objects import object_printer

        object_printer(session, session.flag("output"))


def _timeout(text: str) -> int:
    """--request-timeout in ns; 0 means none (clientcmd.ParseTimeout)."""
    # A bare number means seconds.
    if text.isdigit():
        return int(text) * 1_000_000_000
    try:
        return duration.parse_duration(text)
    except ValueError as error:
        raise KubectlError(_BAD_TIMEOUT) from error


def _request_managed_fields(session: Session) -> None:
    """Request managedFields if the flags or the output format need them."""
    name = (session.flag("output") or "").partition("=")[0]
    # JSONPath and columns may ask for these very fields.
    session.api.managed_fields = bool(session.flag("show-managed-fields")) or name.startswith(("jsonpath", "custom"))


def _impersonate(session: Session) -> None:
    """--as, --as-uid, --as-group and --as-user-extra; raises KubectlError for the others without --as."""
    user, uid, groups = session.flag("as"), session.flag("as-uid"), session.flag("as-group")
    # Without `=` the value is dropped, as upstream.
    extra = [item.partition("=")[::2] for item in session.flag("as-user-extra") or () if "=" in item]
    if user:
        session.api.impersonate(user, uid, groups or (), extra)
    # Impersonating a uid, groups or extras requires a user.
    elif uid or groups or extra:
        name = session.api.user
        raise KubectlError(f"requesting uid, groups or user-extra for {name} without impersonating a user")


def _as_failure(error: Exception) -> CommandFailure:
    failure = CommandFailure(message_of(error))
    if not isinstance(error, ApiError):
        return failure
    name = (error.status.get("details") or {}).get("name", "")
    return failure._replace(name=name, fields=tuple(cause["field"] for cause in error.causes if cause.get("field")))
