"""Answers the numbered requests of a page. js/src/labextension/protocol.js is the other side."""

from __future__ import annotations

import json
import logging
from collections.abc import Callable, Mapping
from typing import Any

from IPython.core.error import UsageError

from k8scourse.errors import K8sCourseError

Message = dict[str, Any]

_log = logging.getLogger(__name__)


class OrderedRequests:
    """Performs each request of one connection once, although the page repeats it until the response arrives.

    The page sends a request only after the previous one was answered, so a lower number is a late copy.

    Args:
        perform: Returns the result for the kind and the content of a request.
    """

    def __init__(self, perform: Callable[[str, Message], Message]) -> None:
        self._perform = perform
        self._response: Message = {"number": 0}

    def respond(self, request: Mapping[str, Any]) -> Message | None:
        """Return the response, which has the result or an `error`, or None if the page no longer waits for one.

        The content of both is JSON text, because the static site's kernel would convert `null` and tuples.
        """
        number = request["number"]
        if number < self._response["number"]:
            return None
        if number > self._response["number"]:
            self._response = {"number": number, "kind": request["kind"], "json": self._result(request)}
        return self._response

    def _result(self, request: Mapping[str, Any]) -> str:
        try:
            return json.dumps(self._perform(request["kind"], json.loads(request["json"])))
        except (UsageError, K8sCourseError, OSError) as error:
            return json.dumps({"error": str(error)})
        except KeyboardInterrupt:
            return json.dumps({"error": "The kernel was interrupted."})
        except Exception as error:  # noqa: BLE001 - whatever the cause, the page must get a response
            _log.exception("a request of the page failed")
            return json.dumps({"error": f"The simulator failed: {error!r}"})
