"""Installation hints for error messages."""

import json
from urllib.parse import unquote


def install_hint(extra: str) -> str:
    """Explain how to install optional dependencies.

    The project is not published on a package index, so the command names a folder or a wheel. Installing by name would
    run the code of whoever registers that name.

    Args:
        extra: The name of an extra in pyproject.toml.

    Returns:
        An instruction to append to an error message.
    """
    from importlib.metadata import distributions  # Importing it would slow down every command.

    for distribution in distributions(name="k8scourse"):
        origin = json.loads(distribution.read_text("direct_url.json") or "{}").get("url", "")
        if origin.endswith(".whl"):
            wheel = unquote(origin.rpartition("/")[2])
            return f'in the folder with the wheel, run: pip install --only-binary :all: "./{wheel}[{extra}]"'
    return f'in your clone of k8scourse, run: pip install ".[{extra}]"'
