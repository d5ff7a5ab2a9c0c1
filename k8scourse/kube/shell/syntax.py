"""Parses shell scripts: simple commands, redirections, pipelines, loops, conditionals, groups, and functions.

Unsupported syntax raises UnsupportedScriptError.

Source: POSIX.1-2024, Shell Command Language, 2.10 Shell Grammar.
"""

from dataclasses import dataclass, field

from k8scourse.kube.shell.words import (
    DOUBLE,
    SINGLE,
    IncompleteScriptError,
    ShellSyntaxError,
    Token,
    UnsupportedScriptError,
    WordPart,
    tokens,
)

MAX_SCRIPT = 1_000_000
"""The maximum length of a script in characters."""
_CLOSING = ("do", "done", "then", "fi", "else", "elif", "esac", "}")
_SEPARATORS = (";", "\n", "&")


@dataclass(slots=True)
class Redirection:
    """A redirection operator and its target. Duplications such as 2>&1 have no target."""

    operator: str
    word: Token | None = None


@dataclass(slots=True)
class Simple:
    """A simple command, given as expanded arguments or unexpanded words."""

    argv: list[str] = field(default_factory=list)
    words: list[Token] = field(default_factory=list)
    redirections: list[Redirection] = field(default_factory=list)


@dataclass(slots=True)
class Compound:
    """A compound command: while, until, if, for, an arithmetic for, a group, or a subshell."""

    keyword: str
    condition: list[object]
    body: list[object]
    otherwise: list[object] = field(default_factory=list)
    """The else branch, or the step of an arithmetic for loop."""
    variable: str = ""
    words: list[Token] = field(default_factory=list)
    redirections: list[Redirection] = field(default_factory=list)


@dataclass(slots=True)
class Case:
    """A case statement with the patterns and commands of each branch."""

    word: Token
    branches: list[tuple[list[Token], list[object]]] = field(default_factory=list)
    redirections: list[Redirection] = field(default_factory=list)


@dataclass(slots=True)
class Pipeline:
    """A pipeline. *negated* is set if it starts with !."""

    commands: list[object]
    negated: bool = False


@dataclass(slots=True)
class Function:
    """A function and its body."""

    name: str
    body: object
    has_keyword: bool = False
    """Whether the definition starts with `function`."""


@dataclass(slots=True)
class Background:
    """A command that runs in the background."""

    commands: list[object]
    text: str


def parse(text: str) -> list[object]:
    """Parse a script into a list of commands and operators. Raises UnsupportedScriptError."""
    return [item for _, commands in parse_lines(text) for item in (*commands, ";")]


def parse_lines(text: str) -> list[tuple[str, list[object]]]:
    """Return the source and commands of each complete command line. The source includes preceding comments."""
    if len(text) > MAX_SCRIPT:
        raise UnsupportedScriptError(f"a script of more than {MAX_SCRIPT:,} characters")
    lines: list[tuple[str, list[object]]] = []
    start = 0
    try:
        parser = _Parser([*tokens(text), Token("\n", end=len(text))])
        while parser.next is not None:
            if commands := parser.commands(("\n",)):
                end = parser.tokens[parser.position].end
                lines.append((text[start:end].strip(), commands))
                start = end
            parser.position += 1
    except RecursionError:
        raise ShellSyntaxError("syntax error: nesting limit exceeded") from None
    return lines


def parse_alias(words: list[Token], index: int, replacement: str) -> list[object]:
    """Parse a simple command whose word at *index* is an alias for *replacement*."""
    return _Parser([*words[:index], *tokens(replacement), *words[index + 1 :]]).commands(())


def _unexpected(token: Token | None) -> ShellSyntaxError:
    if token is None:
        return IncompleteScriptError("a command")
    is_certain = token.keyword in _CLOSING or token.operator in (";", "&&", "||", "|")
    return ShellSyntaxError(
        f"syntax error near unexpected token `{token.text.strip() or 'newline'}'",
        f'syntax error: unexpected "{token.text}"' if is_certain else "",
    )


class _Parser:
    def __init__(self, all_tokens: list[Token]) -> None:
        self.tokens = all_tokens
        self.position = 0

    @property
    def next(self) -> Token | None:
        return self.tokens[self.position] if self.position < len(self.tokens) else None

    def commands(self, until: tuple[str, ...]) -> list[object]:
        """Parse commands up to, but not including, a keyword or operator in *until*."""
        found: list[object] = []
        while (token := self.next) is not None:
            # The caller consumes the terminator.
            if token.operator in until or token.keyword in until:
                return found
            if token.operator == "\n":
                self.position += 1
                continue
            start = self.position
            chain = self.and_or()
            end = self.next
            if end is not None and end.operator == "&":
                chain = [Background(chain, " ".join(word.text for word in self.tokens[start : self.position]))]
            if end is not None and end.operator in (";", "&"):
                self.position += 1
            elif end is not None and end.text not in ("\n", *until):
                raise _unexpected(end)
            found += [*chain, ";"]
        if until:
            raise IncompleteScriptError(until[-1])
        return found

    def and_or(self) -> list[object]:
        found = [self.pipeline()]
        while (token := self.next) is not None and token.operator in ("&&", "||"):
            self.position += 1
            self.skip_lines()
            found += [token.operator, self.pipeline()]
        return found

    def skip_lines(self) -> None:
        while self.next is not None and self.next.operator == "\n":
            self.position += 1

    def pipeline(self) -> object:
        negated = self.next is not None and self.next.keyword == "!"
        self.position += negated
        commands = [self.command()]
        while self.next is not None and self.next.operator in ("|", "|&"):
            if self.next.operator == "|&":
                commands[-1] = Compound("{", [], [commands[-1]], redirections=[Redirection("2>&1")])
            self.position += 1
            self.skip_lines()
            commands.append(self.command())
        return Pipeline(commands, negated) if negated or len(commands) > 1 else commands[0]

    def command(self) -> object:
        token = self.next
        if token is None:
            raise _unexpected(token)
        keyword = token.keyword or token.operator
        found: Compound | Case
        if keyword in ("while", "until"):
            condition = self.block("do")
            found = Compound(keyword, condition, self.block("done", closes=True))
        elif keyword == "if":
            found = self.conditional()
        elif keyword == "for":
            found = self.for_loop()
        elif keyword == "case":
            found = self.case_statement()
        elif keyword in ("{", "("):
            found = Compound(keyword, [], self.block("}" if keyword == "{" else ")", closes=True))
        elif keyword == "((":
            self.position += 1
            return Simple(["let", token.parts[0].text])
        elif keyword in _CLOSING:
            raise _unexpected(token)
        elif keyword in ("select", "coproc"):
            raise UnsupportedScriptError(keyword)
        else:
            return self.function(token) or self.simple()
        # A whole loop may be redirected: `done < file`.
        self.redirect(found.redirections)
        return found

    def function(self, token: Token) -> Function | None:
        has_keyword = token.keyword == "function" and self.position + 1 < len(self.tokens)
        self.position += has_keyword
        token = self.tokens[self.position]
        has_parentheses = [item.operator for item in self.tokens[self.position + 1 : self.position + 3]] == ["(", ")"]
        if not token.keyword or "=" in token.keyword or not (has_keyword or has_parentheses):
            return None
        self.position += 3 if has_parentheses else 1
        self.skip_lines()
        return Function(token.keyword, self.command(), has_keyword)

    def block(self, *ends: str, closes: bool = False) -> list[object]:
        self.position += 1
        found = self.commands(ends)
        if closes:
            self.position += 1
        return found

    def conditional(self) -> Compound:
        condition = self.block("then")
        body = self.block("elif", "else", "fi")
        end = self.tokens[self.position].keyword
        if end == "elif":
            # `elif` is an `if` inside of else that shares its `fi`.
            return Compound("if", condition, body, [self.conditional()])
        otherwise = self.block("fi") if end == "else" else []
        self.position += 1
        return Compound("if", condition, body, otherwise)

    def for_loop(self) -> Compound:
        self.position += 1
        if (head := self.next) is None or not (head.operator == "((" or head.keyword.isidentifier()):
            raise _unexpected(head)
        self.position += 1
        words = [Token("", (WordPart("$@", DOUBLE, expands=True),))]
        if self.next is not None and self.next.keyword == "in":
            self.position += 1
            words = []
            while self.next is not None and not self.next.operator:
                words.append(self.next)
                self.position += 1
        self.position += self.next is not None and self.next.operator == ";"
        self.skip_lines()
        if self.next is None or self.next.keyword != "do":
            raise _unexpected(self.next)
        body = self.block("done", closes=True)
        if not head.operator:
            return Compound("for", [], body, variable=head.keyword, words=words)
        if head.parts[0].text.count(";") != 2:
            raise _unexpected(head)
        start, condition, step = (text.strip() or "1" for text in head.parts[0].text.split(";"))
        loop = Compound("while", [Simple(["let", condition])], body, [Simple(["let", step])])
        return Compound("for ((", [], [Simple(["let", start, "1"]), ";", loop])

    def case_statement(self) -> Case:
        if self.position + 2 >= len(self.tokens) or self.tokens[self.position + 2].keyword != "in":
            raise UnsupportedScriptError("case")
        found = Case(self.tokens[self.position + 1])
        self.position += 3
        while True:
            self.skip_lines()
            if self.next is None:
                raise IncompleteScriptError("esac")
            if self.next.keyword == "esac":
                self.position += 1
                return found
            # The parenthesis before a pattern is optional.
            self.position += self.next.operator == "("
            patterns: list[Token] = []
            while self.next is not None and self.next.operator != ")":
                if not self.next.operator:
                    patterns.append(self.next)
                self.position += 1
            found.branches.append((patterns, self.block(";;", "esac")))
            # The last branch may lack its ;;.
            self.position += self.tokens[self.position].operator == ";;"

    def redirect(self, found: list[Redirection]) -> bool:
        """Parse any redirections at the current position and return whether there were any."""
        before = len(found)
        while self.next is not None:
            sign = self.next.operator
            if ">&" in sign:
                found.append(Redirection(sign))
            elif ">" in sign or "<" in sign:
                self.position += 1
                if self.next is None or self.next.operator:
                    raise _unexpected(self.next)
                found.append(Redirection(sign, self.next))
            else:
                break
            self.position += 1
        return len(found) > before

    def simple(self) -> Simple:
        found = Simple()
        while self.next is not None:
            token = self.next
            inside = bool(found.words) and found.words[0].keyword == "[[" and found.words[-1].keyword != "]]"
            if not inside and self.redirect(found.redirections):
                continue
            if inside and token.operator in ("&&", "||", "<", ">"):
                # Inside [[ ]], these are words of the test.
                word = {"&&": "-a", "||": "-o"}.get(token.operator, token.operator)
                token = Token("", (WordPart(word, SINGLE),))
            elif token.operator in (*_SEPARATORS, "&&", "||", "|", "|&", ")", ";;"):
                break
            elif token.operator:
                is_array = found.words and found.words[-1].keyword.endswith("=")
                raise UnsupportedScriptError("arrays") if is_array else _unexpected(token)
            self.position += 1
            found.words.append(token)
        if not found.words and not found.redirections:
            raise _unexpected(self.next)
        return found
