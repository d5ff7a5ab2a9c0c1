"""Turns the bytes of users' files into text. Files that only k8scourse writes are read as plain UTF-8."""

from pathlib import Path

from k8scourse.errors import K8sCourseError


class EncodingError(K8sCourseError, UnicodeError):
    """A file is not text in a known encoding. The message has the file, the line, the cause and the remedy."""

    def __init__(self, name: str, line: int, problem: str) -> None:
        super().__init__(name, line, problem)
        self.name = name
        self.line = line
        self.problem = problem
        """The cause and the remedy, to follow the name of the file."""

    def __str__(self) -> str:
        return f"{self.name}:{self.line}: {self.problem}"


def decode_text(content: bytes, errors: str = "strict") -> str:
    """Decode bytes as kubectl decodes a manifest (cli-runtime's `FileVisitor`, in pkg/resource/visitor.go).

    Args:
        content: UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes.
        errors: As for `bytes.decode`.

    Returns:
        The text, without a byte order mark.

    Raises:
        UnicodeDecodeError: If `content` is neither.
    """
    import webencodings  # A cluster that reads no file starts without it.

    return webencodings.decode(content, webencodings.UTF8, errors)[0]


def decode_file(content: bytes, name: str) -> str:
    """Return the text of the file *name*, with a line feed for each line ending. Raises EncodingError."""
    try:
        text = _with_line_feeds(decode_text(content))
    except UnicodeDecodeError as error:
        before = _with_line_feeds(error.object[: error.start].decode(error.encoding))
        problem = f"is not valid {error.encoding.upper()[:6]}; save it with the encoding UTF-8"
        raise EncodingError(name, before.count("\n") + 1, problem) from None
    if "\0" in text:
        problem = "has null bytes, so it is binary, or UTF-16 without a byte order mark; save it as text in UTF-8"
        raise EncodingError(name, text.count("\n", 0, text.index("\0")) + 1, problem)
    return text


def read_text(path: Path) -> str:
    """Read a file that a person may have saved, as `decode_file` does. Raises EncodingError or OSError."""
    return decode_file(path.read_bytes(), str(path))


def _with_line_feeds(text: str) -> str:
    return text.replace("\r\n", "\n").replace("\r", "\n")


def encode_for_spreadsheets(table: str) -> bytes:
    """Encode a CSV file so that Excel shows every name correctly.

    Args:
        table: The text of the file.

    Returns:
        UTF-8, with the byte order mark that Excel needs. ASCII gets none, because a script may not expect one.
    """
    return table.encode("ascii" if table.isascii() else "utf-8-sig")
