"""The image configuration, which provides a container's defaults.

Source: opencontainers/image-spec config.md; moby/docker-image-spec
"""

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, replace

from k8scourse.kube.shell.paths import DEFAULT_PATH

DEFAULT_SHELL = ("/bin/sh", "-c")


@dataclass(frozen=True, slots=True)
class HealthConfig:
    """How Docker tests the health of a container."""

    test: tuple[str, ...]
    interval: int = 0
    """All durations are in nanoseconds."""
    timeout: int = 0
    start_period: int = 0
    start_interval: int = 0
    retries: int = 0


@dataclass(frozen=True, slots=True)
class Config:
    """The defaults that an image defines for its containers."""

    env: Mapping[str, str] = field(default_factory=dict)
    entrypoint: tuple[str, ...] | None = None
    cmd: tuple[str, ...] | None = None
    user: str = ""
    workdir: str = ""
    exposed: frozenset[str] = frozenset()
    """Ports such as 80/tcp. They are informational only."""
    volumes: frozenset[str] = frozenset()
    labels: Mapping[str, str] = field(default_factory=dict)
    stop_signal: str = ""
    shell: tuple[str, ...] = ()
    """The value of SHELL. If empty, /bin/sh -c is used."""
    healthcheck: HealthConfig | None = None
    """Used by Docker and ignored by Kubernetes."""
    onbuild: tuple[str, ...] = ()

    @property
    def argv(self) -> tuple[str, ...]:
        """The default command line: ENTRYPOINT followed by CMD."""
        return (*(self.entrypoint or ()), *(self.cmd or ()))

    def serialize(self) -> str:
        """Return a text with every setting, which is the same for equal configurations."""
        return json.dumps(asdict(self), sort_keys=True, default=sorted)

    def in_shell(self, argv: tuple[str, ...]) -> tuple[str, ...]:
        """Convert a shell-form command to its stored form: the shell followed by one string."""
        return (*(self.shell or DEFAULT_SHELL), " ".join(argv))

    def with_path(self) -> Config:
        """Return the configuration with the default PATH added if it is missing."""
        return self if "PATH" in self.env else replace(self, env={**self.env, "PATH": DEFAULT_PATH})


SCRATCH = Config(env={"PATH": DEFAULT_PATH}, workdir="/")
"""The empty image."""
