"""Validation of STOPSIGNAL values.

Source: moby/sys signal.ParseSignal
"""

import re

from k8scourse.kube.images.builder.errors import BuildError

_NAMES = re.compile(
    r"ABRT|ALRM|BUS|CHLD|CLD|CONT|FPE|HUP|ILL|INT|IO|IOT|KILL|PIPE|POLL|PROF|PWR|QUIT|SEGV|STKFLT|STOP|SYS|TERM|TRAP"
    r"|TSTP|TTIN|TTOU|URG|USR1|USR2|VTALRM|WINCH|XCPU|XFSZ|RTMIN(\+([1-9]|1[0-5]))?|RTMAX(-([1-9]|1[0-4]))?"
)


def check_signal(text: str) -> None:
    """Raise BuildError unless *text* is a nonzero number or a signal name."""
    if re.fullmatch(r"[+-]?\d+", text):
        if int(text) != 0:
            return
    elif _NAMES.fullmatch(text.upper().removeprefix("SIG")):
        return
    raise BuildError(f"invalid signal: {text}")
