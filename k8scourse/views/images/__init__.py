"""Inspection of container images: startup commands and attack surface.

Every result supports `to_dict()` and `print()`, and is displayed as a table in a notebook.

>>> from k8scourse.views import images
>>> images.surface("alpine:3.22").rows[0][:2]
('alpine:3.22', 'root')
"""

from k8scourse.views.images.processes import processes
from k8scourse.views.images.surface import surface

__all__ = ["processes", "surface"]
