"""Keeps the requests of a page from running at the same time."""

import threading

REQUEST_LOCK = threading.RLock()
"""JupyterLab has widgets served in another thread than the lesson, and both work on the same attempts."""
