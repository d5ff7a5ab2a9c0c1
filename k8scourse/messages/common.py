"""The contents that several kinds of messages share."""

from typing import TypedDict


class Empty(TypedDict):
    """A request or a response without content."""


class PlainText(TypedDict):
    """One text."""

    text: str


class HtmlText(TypedDict):
    """HTML in which the kernel has escaped all text from the cluster."""

    html: str


class ErrorStatus(TypedDict):
    """Why something has failed, or "" if it has not."""

    error: str
