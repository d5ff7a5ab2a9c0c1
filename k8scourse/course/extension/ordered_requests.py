"""Answers the numbered requests of a page. js/src/labextension/kernels/protocol.js is the other side."""

import json
import logging
from collections.abc import Callable

from IPython.core.error import UsageError

from k8scourse.errors import K8sCourseError
from k8scourse.messages.common import ErrorStatus
from k8scourse.messages.lesson import NumberedMessage

_log = logging.getLogger(__name__)


class OrderedRequests:
    """Performs each request of one connection once, although the page repeats it until the response arrives.

    The page sends a request only after the previous one was answered, so a lower number is a late duplicate.

    Args:
        perform: Returns the result for the kind and the content of a request.
    """

    def __init__(self, perform: Callable[[str, object], object]) -> None:
        self._perform = perform
        self._response: NumberedMessage = {"number": 0, "kind": "", "json": ""}

    def respond(self, request: NumberedMessage) -> NumberedMessage | None:
        """Return the response, which has the result or an `error`, or None if the page no longer waits for one."""
        number = request["number"]
        if number < self._response["number"]:
            return None
        if number > self._response["number"]:
            self._response = {"number": number, "kind": request["kind"], "json": self._result(request)}
        return self._response

    def _result(self, request: NumberedMessage) -> str:
        try:
            return json.dumps(self._perform(request["kind"], json.loads(request["json"])))
        except (UsageError, K8sCourseError, OSError) as error:
            return json.dumps(ErrorStatus(error=str(error)))
        except KeyboardInterrupt:
            return json.dumps(ErrorStatus(error="The kernel was interrupted."))
        except Exception as error:  # noqa: BLE001 - whatever the cause, the page must get a response
            _log.exception("a request of the page failed")
            return json.dumps(ErrorStatus(error=f"The simulator failed: {error!r}"))
