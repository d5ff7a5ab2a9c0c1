"""What the live picture draws. Scenes, headings, captions and banners are HTML."""

from collections.abc import Sequence
from typing import NotRequired, TypedDict


class RequestPath(TypedDict):
    """A request that moves through the objects with the given keys."""

    path: Sequence[str]
    answered: bool


class Traffic(TypedDict):
    """What the visitors experience at one moment."""

    url: str
    entrances: Sequence[str]
    page: str
    error: str
    is_answered: bool
    answered: int
    failed: int
    assumed: int
    bars: Sequence[float]
    bar_seconds: int
    requests: Sequence[RequestPath]
    trouble: dict[str, tuple[str, str]]
    """A caption and a cause for each way in which requests fail."""
    share: str
    blame: str
    is_unwanted: NotRequired[bool]


class Frame(TypedDict):
    """One cluster at one time."""

    scene: str
    traffic: Traffic | None
    flows: Sequence[RequestPath]
    met: Sequence[str] | None
    """The goals that hold, or None if the checker alone decides."""
    seconds: NotRequired[int]
    heading: NotRequired[str]


class PresentFrame(Frame):
    """The frame on which the picture rests."""

    invitation: NotRequired[str]
    is_recording: NotRequired[bool]
    starts_playing: NotRequired[bool]


class StoryStep(Frame):
    """A frame with its caption."""

    number: int
    caption: str
    cause: str
    action: str
    keys: Sequence[str]
    """The objects to highlight."""
    delay: str
    is_main: bool
    is_undated: NotRequired[bool]
    """Whether `seconds` only says when the picture noticed the step, which may have happened earlier."""
    duration: NotRequired[int]
    """In milliseconds."""
    since: NotRequired[int]
    """The virtual second at which its test began."""
    banner: NotRequired[str]
    verdict: NotRequired[str]
    awaited: NotRequired[Sequence[str]]
    """The goals whose test is still playing."""
    refuted: NotRequired[Sequence[str]]
    """The goals whose test has just failed."""
    text: NotRequired[str]
    """The scene, for a screen reader."""


class PreviewFrame(TypedDict):
    """The effect of a manifest that is not applied yet."""

    scene: str
    traffic: Traffic | None
    caption: str
    is_outdated: bool
    heading: NotRequired[str]


class Lead(TypedDict):
    """The steps of the story that precede the tests of a success, and the milliseconds for each."""

    numbers: Sequence[int]
    duration: int


class RecordedTest(TypedDict):
    """What a Check, a test or a success plays on a fork of the cluster."""

    number: int
    steps: Sequence[StoryStep]
    stays: bool
    """Whether the picture rests on the last step."""
    lead: Lead | None


class DetailsRequest(TypedDict):
    """The object that the learner has selected."""

    key: str
    is_preview: NotRequired[bool]
    step: NotRequired[int]
    """The number of the test's step that is on the screen."""


class FocusRequest(TypedDict):
    """The workload to put in the middle, or the namespace to show."""

    name: str


class CommandLine(TypedDict):
    """A command, or its beginning."""

    line: str
