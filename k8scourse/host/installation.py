"""What k8scourse requires, and how a user gets a package that is missing."""

REINSTALL = "this installation is incomplete, so install k8scourse again"
"""The remedy if a package is missing that every installation should have."""


def requirements(project: str = "k8scourse", extra: str | None = None) -> list[str]:
    """Return what an installed project always requires or, with *extra*, what that extra adds.

    Raises:
        PackageNotFoundError: If the project is not installed.
    """
    from importlib.metadata import requires  # Importing it would slow down every command.

    listed = requires(project) or ()
    if extra is None:
        return [line for line in listed if "extra ==" not in line]
    return [line.partition(";")[0] for line in listed if line.endswith(f"extra == '{extra}'")]


def install_hint(extra: str) -> str:
    """Return an instruction to install the packages of an extra, to append to an error message.

    It names the packages themselves, so that it works wherever k8scourse has come from.
    """
    packages = [f'"{requirement}"' for requirement in requirements(extra=extra)]
    # The environment of uvx has no pip, so that command would install into another one.
    return f"run: pip install {' '.join(packages)} (with uvx, add --with {' --with '.join(packages)})"
