"""A cluster's configuration and a workbench log, as a link.

The simulator is deterministic, so replaying the log from a link reproduces the cluster.
"""

from __future__ import annotations

import base64
import binascii
import json
import zlib
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.api import Cluster
from k8scourse.errors import K8sCourseError
from k8scourse.session.actions import Action, check_limits
from k8scourse.session.session import Session

PATH = "manifest.yaml"
"""The file name of the editor's content, used in messages and for `kubectl apply -f`."""
MAX_BYTES = 1_000_000
"""The maximum decompressed size of an action log, which guards against decompression bombs."""
MAX_STEPS = 2_000_000
"""The simulation step limit, which stops infinite loops."""
_LINK_PREFIX = "1."
"""The link prefix that identifies the encoding version."""


class ActionLogError(K8sCourseError, ValueError):
    """An action log cannot be decoded or replayed."""


@dataclass(frozen=True, slots=True)
class ActionLog:
    """A cluster configuration and the actions that were performed on it."""

    config: Mapping[str, Any]
    opening: tuple[Action, ...] = ()
    """The actions that lead to the starting state, which Undo and Start over keep."""
    actions: tuple[Action, ...] = ()
    """The user's own actions."""
    about: str = ""
    """The object to explain: "pod/web", or "team/pod/web" outside the default namespace."""

    def open_session(self) -> Session:
        """Return a session that has performed the opening actions. Raises ActionLogError."""
        try:
            cluster = Cluster.from_config(self.config, max_steps=MAX_STEPS)
            cluster.workspace.write_text(PATH, "")
            session = Session(cluster, [PATH])
            for action in self.opening:
                session.apply(action)
        except (K8sCourseError, ValueError, TypeError, LookupError, OSError) as error:
            raise ActionLogError(f"cannot recreate this cluster: {error}") from error
        return session

    def to_link(self) -> str:
        """Encode the log as a URL-safe string."""
        plain = {
            "cluster": dict(self.config),
            "opening": [action.to_json() for action in self.opening],
            "actions": [action.to_json() for action in self.actions],
            "about": self.about,
        }
        packed = zlib.compress(json.dumps(plain, separators=(",", ":"), sort_keys=True).encode(), 9)
        return _LINK_PREFIX + base64.urlsafe_b64encode(packed).decode("ascii").rstrip("=")

    @classmethod
    def from_link(cls, link: str) -> ActionLog:
        """Decode a log from a link. Raises ActionLogError if the link is invalid."""
        if not link.startswith(_LINK_PREFIX):
            raise ActionLogError("this link does not contain a cluster or requires a newer playground")
        letters = link.removeprefix(_LINK_PREFIX)
        try:
            packed = base64.b64decode(letters + "=" * (-len(letters) % 4), altchars=b"-_", validate=True)
            unpacking = zlib.decompressobj()
            plain = json.loads(unpacking.decompress(packed, MAX_BYTES))
            opening = tuple(map(Action.from_json, plain["opening"]))
            actions = tuple(map(Action.from_json, plain["actions"]))
            check_limits(list(opening))
            check_limits(list(actions))
            return cls(dict(plain["cluster"]), opening, actions, str(plain["about"]))
        except (binascii.Error, zlib.error, ValueError, KeyError, TypeError):
            raise ActionLogError("this link is corrupt: it was truncated or modified") from None
