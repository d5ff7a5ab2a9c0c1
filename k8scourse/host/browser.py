"""Opens a page in the user's browser."""

import os
import sys
import webbrowser
from contextlib import suppress

_SIGNS_OF_A_BROWSER = ("BROWSER", "DISPLAY", "WAYLAND_DISPLAY", "WSL_DISTRO_NAME")


def open_in_browser(url: str, browser: str = "") -> None:
    """Open *url* in the named or the default browser, or else refer to the address that the caller has printed."""
    # Without a desktop, Python would start a text browser, which hides that address and cannot show our pages.
    has_desktop = sys.platform != "linux" or any(os.environ.get(name) for name in _SIGNS_OF_A_BROWSER)
    with suppress(webbrowser.Error):
        if (browser or has_desktop) and (webbrowser.get(browser) if browser else webbrowser).open(url, new=2):
            return
    print("No browser could be started. Open the address above in yours.", flush=True)
