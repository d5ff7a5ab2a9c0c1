"""DefaultPreemption: evicts lower-priority pods to make room. Implemented in kube/scheduler/preemption.py."""

from k8scourse.kube.scheduler.framework import Plugin


class DefaultPreemption(Plugin):
    """Source: kubernetes: plugins/defaultpreemption."""

    name = "DefaultPreemption"
