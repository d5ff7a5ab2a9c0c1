"""The encodings of text files that come from, or go to, programs on Windows."""

import codecs


def decode_text(content: bytes, errors: str = "strict") -> str:
    """Decode a file as kubectl decodes a manifest (cli-runtime's `FileVisitor`, in pkg/resource/visitor.go).

    Args:
        content: UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes.
        errors: As for `bytes.decode`.

    Returns:
        The text, without a byte order mark.

    Raises:
        UnicodeDecodeError: If `content` is neither.
    """
    is_utf16 = content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    return content.decode("utf-16" if is_utf16 else "utf-8-sig", errors)


def encode_for_spreadsheets(table: str) -> bytes:
    """Encode a CSV file so that Excel shows every name correctly.

    Args:
        table: The text of the file.

    Returns:
        UTF-8, with the byte order mark that Excel needs. ASCII gets none, because a script may not expect one.
    """
    return table.encode("ascii" if table.isascii() else "utf-8-sig")
