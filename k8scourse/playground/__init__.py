"""The playground: an editor, live picture, kubectl, and clock on one page whose URL encodes the cluster.

`Playground` is the Python backend. The frontend is in lite/playground/.
"""

from k8scourse.playground.action_log import ActionLog, ActionLogError
from k8scourse.playground.playground import Playground

__all__ = ["ActionLog", "ActionLogError", "Playground"]
