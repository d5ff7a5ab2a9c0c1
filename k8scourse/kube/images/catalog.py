"""A catalog of well-known images, with their sizes, ports and output."""

import math
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from k8scourse.kube.images.image import Image, Ports
from k8scourse.kube.images.server import Server
from k8scourse.kube.images.starting import installed_programs
from k8scourse.kube.shell.builtins import BUILTINS, COMMAND_RUNNERS
from k8scourse.kube.shell.commands import ProcessExit
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS
from k8scourse.kube.shell.tree import tree_of

_INDEX = frozenset({"/", "/index.html"})
# Sizes are compressed download sizes, as registries report them.
_MB = 1_000_000


def _server(*ports: int, size: int, http: bool = False, **rest: Any) -> Image:
    # Servers handle SIGTERM and exit with 0; other processes exit with 128 + 15.
    listens: Ports = frozenset(ports)
    return Image(size=size * _MB, listens=listens, http=http, sigterm_code=0, **rest)


def _shell(size: int) -> Image:
    """Return an image that runs a shell, which exits with code 0 without a terminal.

    That is why a Pod with image busybox and no command ends up in CrashLoopBackOff.
    """
    return Image(ending=ProcessExit(0), size=size, cmd=("sh",), listens=frozenset())


_NGINX = """<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
<style>
html { color-scheme: light dark; }
body { width: 35em; margin: 0 auto;
font-family: Tahoma, Verdana, Arial, sans-serif; }
</style>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>If you see this page, the nginx web server is successfully installed and
working. Further configuration is required.</p>

<p>For online documentation and support please refer to
<a href="http://nginx.org/">nginx.org</a>.<br/>
Commercial support is available at
<a href="http://nginx.com/">nginx.com</a>.</p>

<p><em>Thank you for using nginx.</em></p>
</body>
</html>
"""
"""The index.html of the image (nginx: docs/html/index.html)."""
_POSTGRES = """Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html
"""
"""docker-library/postgres, docker-entrypoint.sh (docker_verify_minimum_env)."""
_MYSQL = """[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
    You need to specify one of the following as an environment variable:
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD
"""
"""docker-library/mysql, docker-entrypoint.sh (docker_verify_minimum_env)."""
_MARIADB = """[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and \
MARIADB_RANDOM_ROOT_PASSWORD
"""
# At least one of these variables must be set.
_MYSQL_REQUIRED_ENV = ("ROOT_PASSWORD", "ALLOW_EMPTY_PASSWORD", "RANDOM_ROOT_PASSWORD", "ROOT_PASSWORD_FILE")
_MARIADB_REQUIRED_ENV = (*_MYSQL_REQUIRED_ENV, "ROOT_PASSWORD_HASH", "ALLOW_EMPTY_ROOT_PASSWORD")

_BUSYBOX_USERS = """root:x:0:0:root:/root:/bin/sh
daemon:x:1:1:daemon:/usr/sbin:/bin/false
bin:x:2:2:bin:/bin:/bin/false
sys:x:3:3:sys:/dev:/bin/false
sync:x:4:100:sync:/bin:/bin/sync
mail:x:8:8:mail:/var/spool/mail:/bin/false
www-data:x:33:33:www-data:/var/www:/bin/false
operator:x:37:37:Operator:/var:/bin/false
nobody:x:65534:65534:nobody:/home:/bin/false
"""

_MKDIR = "mkdir: cannot create directory '{path}': {reason}"
_POSTGRES_18 = """Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).
       Counter to that, there appears to be PostgreSQL data in:
         {path} (unused mount/volume)
       The suggested container configuration for 18+ is to place a single mount
       at /var/lib/postgresql"""
_MYSQL_DATA = (
    "",
    "/var/lib/mysql",
    "mysqld: Can't create/write to file '{path}/is_writable' (OS errno {errno} - {reason})",
)
_MONGO_LOCK = "DBPathInUse: Unable to lock the lock file: {path}/mongod.lock (Resource temporarily unavailable)"
_MI = 1 << 20
_NGINX_COMMAND = ("nginx", "-g", "daemon off;")
_NGINX_MKDIR = 'nginx: [emerg] mkdir() "{path}" failed ({errno}: {reason})'
_NGINX_SERVER = Server(
    _NGINX_COMMAND,
    ("/docker-entrypoint.sh",),
    config=("/etc/nginx/nginx.conf",),
    config_error='nginx: [emerg] open() "{path}" failed (2: No such file or directory)',
    foreground="daemon off",
    writes=(
        ("/var/cache/nginx/client_temp", _NGINX_MKDIR),
        ("/run/nginx.pid", 'nginx: [emerg] open() "{path}" failed ({errno}: {reason})'),
    ),
    capabilities=(
        ("CHOWN", 'nginx: [emerg] chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)'),
    ),
    bind_error="nginx: [emerg] bind() to 0.0.0.0:{port} failed (98: Address already in use)",
)
_HTTPD_SERVER = Server(
    ("httpd-foreground",),
    config=("/usr/local/apache2/conf/httpd.conf",),
    config_error="httpd: Could not open configuration file {path}: No such file or directory",
    writes=(("/usr/local/apache2/logs/httpd.pid", "({errno}){reason}: AH00099: could not create {path}"),),
    bind_error="(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:{port}",
)
_LOST_AND_FOUND = """initdb: error: directory "{path}" exists but is not empty
initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point."""


def _database(program: str, user: str, memory: int, **rest: Any) -> Server:
    """Describe a server whose entrypoint switches from root to *user*. *memory* is a low estimate in MiB."""
    message = f'error: failed switching to "{user}": operation not permitted'
    return Server(
        (program,),
        ("docker-entrypoint.sh",),
        memory * _MI,
        user=user,
        capabilities=(("SETUID", message), ("SETGID", message)),
        **rest,
    )


_DISTRIBUTIONS = (
    *("almalinux", "amazonlinux", "archlinux", "centos", "fedora", "oraclelinux", "photon", "rockylinux"),
    *("opensuse/leap", "quay.io/centos/centos", "redhat/ubi8", "redhat/ubi9", "radial/busyboxplus"),
)
_KUBECTL_IMAGES = (
    "alpine/kubectl",
    "bitnami/kubectl",
    "bitnamilegacy/kubectl",
    "rancher/kubectl",
    "registry.k8s.io/kubectl",
)
_INTERPRETERS = (
    *("bash", "buildpack-deps", "eclipse-temurin", "gcc", "golang", "nicolaka/netshoot", "node", "openjdk", "perl"),
    *("python", "ruby", "rust"),
)
"""Images whose default command is a shell or another interactive interpreter."""

CATALOG: Mapping[str, Image] = {
    "busybox": replace(_shell(2_223_000), passwd=_BUSYBOX_USERS),
    "alpine": _shell(3_800_000),
    "debian": _shell(49_000_000),
    "ubuntu": _shell(30_000_000),
    **dict.fromkeys(_DISTRIBUTIONS, _shell(70_000_000)),
    **dict.fromkeys(_INTERPRETERS, Image(ending=ProcessExit(0), reads_commands=True)),
    "hello-world": Image(ending=ProcessExit(0), size=10_000, listens=frozenset(), log="\nHello from Docker!\n"),
    "registry.k8s.io/pause": Image(size=320_000, listens=frozenset(), sigterm_code=0),
    # Three programs and no shell: `sh -c "etcdctl ..."` can't start in it (kubernetes: cluster/images/etcd/Dockerfile).
    "registry.k8s.io/etcd": Image(
        tree=tree_of({f"/usr/local/bin/{name}": "" for name in ("etcd", "etcdctl", "etcdutl")}), knows_files=True
    ),
    "nginx": _server(
        80,
        size=59,
        http=True,
        pages=_INDEX,
        log="/docker-entrypoint.sh: Configuration complete; ready for start up\n",
        root="/usr/share/nginx/html",
        page=_NGINX,
        has_access_log=True,
        server=_NGINX_SERVER,
    ),
    "nginxinc/nginx-unprivileged": _server(
        8080,
        size=59,
        http=True,
        pages=_INDEX,
        user="101",
        root="/usr/share/nginx/html",
        page=_NGINX,
        has_access_log=True,
        server=replace(_NGINX_SERVER, writes=(("/tmp/proxy_temp", _NGINX_MKDIR),)),
    ),
    "httpd": _server(
        80,
        size=58,
        http=True,
        pages=_INDEX,
        workdir="/usr/local/apache2",
        root="/usr/local/apache2/htdocs",
        lists_directories=True,
        server=_HTTPD_SERVER,
        page="<html><body><h1>It works!</h1></body></html>\n",
    ),
    **dict.fromkeys(_KUBECTL_IMAGES, Image(entrypoint=("kubectl",), listens=frozenset())),
    "curlimages/curl": Image(
        cmd=("curl",),
        default_program="curl",
        size=10 * _MB,
        listens=frozenset(),
        user="100:101",
        workdir="/home/curl_user",
    ),
    "polinux/stress": Image(listens=frozenset()),
    "progrium/stress": Image(entrypoint=("stress",), listens=frozenset()),
    "vish/stress": Image(entrypoint=("/stress",), listens=frozenset()),
    "caddy": _server(80, 443, size=20, http=True),
    "redis": _server(
        6379,
        size=52,
        workdir="/data",
        default_program="redis-server",
        server=Server(
            ("redis-server",),
            ("docker-entrypoint.sh",),
            user="redis",
            data=("", "/data", "Can't open or create append-only dir {path}/appendonlydir: {reason}"),
            data_option="--appendonly yes",
        ),
    ),
    "memcached": _server(11211, size=32),
    "postgres": _server(
        5432,
        port_variable="PGPORT",
        volumes=("/var/lib/postgresql/data",),
        size=153,
        server=_database(
            "postgres",
            "postgres",
            16,
            variables=("POSTGRES_PASSWORD", "POSTGRES_PASSWORD_FILE", "POSTGRES_HOST_AUTH_METHOD"),
            variables_error=_POSTGRES,
            empty_directory=("PGDATA", "/var/lib/postgresql/data", _LOST_AND_FOUND),
            data=("PGDATA", "/var/lib/postgresql/data", _MKDIR),
            writes=(
                ("/var/run/postgresql/.s.PGSQL.5432.lock", 'FATAL:  could not create lock file "{path}": {reason}'),
            ),
        ),
    ),
    "mysql": _server(
        3306,
        33060,
        size=230,
        volumes=("/var/lib/mysql",),
        port_variable="MYSQL_TCP_PORT",
        server=_database(
            "mysqld",
            "mysql",
            180,
            variables=tuple(f"MYSQL_{name}" for name in _MYSQL_REQUIRED_ENV),
            variables_error=_MYSQL,
            lock_error="[ERROR] [InnoDB] Unable to lock ./ibdata1 error: 11",
            data=_MYSQL_DATA,
            writes=(("/var/run/mysqld/mysqld.sock.lock", "[ERROR] Could not create unix socket lock file {path}."),),
        ),
    ),
    "mariadb": _server(
        3306,
        size=118,
        volumes=("/var/lib/mysql",),
        port_variable="MYSQL_TCP_PORT",
        server=_database(
            "mariadbd",
            "mysql",
            60,
            # The MariaDB image also accepts the MYSQL_ variables.
            variables=tuple(f"{start}_{name}" for start in ("MARIADB", "MYSQL") for name in _MARIADB_REQUIRED_ENV),
            variables_error=_MARIADB,
            lock_error="[ERROR] mariadbd: Can't lock aria control file '{path}/aria_log_control' for exclusive use",
            data=_MYSQL_DATA,
        ),
    ),
    "mongo": _server(
        27017,
        size=280,
        volumes=("/data/configdb", "/data/db"),
        server=_database(
            "mongod",
            "mongodb",
            60,
            data=("", "/data/db", "Unable to create/open the lock file: {path}/mongod.lock ({reason})"),
            lock_error=_MONGO_LOCK,
            bind_option="--bind_ip",
            writes=(("/tmp/mongodb-27017.sock", "Failed to unlink socket file {path}: {reason}"),),
        ),
    ),
    "rabbitmq": _server(
        4369,
        5672,
        15692,
        25672,
        size=110,
        volumes=("/var/lib/rabbitmq",),
        port_variable="RABBITMQ_NODE_PORT",
        server=_database("rabbitmq-server", "rabbitmq", 80),
    ),
    **dict.fromkeys(
        ("registry.k8s.io/hpa-example", "k8s.gcr.io/hpa-example"),
        _server(80, size=164, http=True, page="OK!", request_cpu=20_000_000),
    ),
    "hashicorp/http-echo": _server(
        5678, size=4, http=True, page="hello-world\n", entrypoint=("/http-echo",), server=Server(("/http-echo",))
    ),
    "registry.k8s.io/ingress-nginx/controller": _server(80, 443, 10254, size=110, http=True),
    "registry.k8s.io/echoserver": _server(8080, size=44, http=True),
    "gcr.io/google-samples/hello-app": _server(
        # The response includes the hostname, which shows how a Service balances requests.
        8080,
        size=13,
        port_variable="PORT",
        http=True,
        page="Hello, world!\nVersion: 1.0.0\nHostname: {host}\n",
    ),
    "gcr.io/google-samples/kubernetes-bootcamp": _server(
        8080,
        size=84,
        http=True,
        page="Hello Kubernetes bootcamp! | Running on: {host} | v=1\n",
        ignores_sigterm=True,  # Process 1 is the shell of `CMD node server.js`.
    ),
}
"""Images by repository, without docker.io/library/."""
_COMMON_TOOLS = ("bash", "free", "ifconfig", "ip", "nano", "netstat", "pgrep", "ss", "tcpdump", "top", "vi", "vim")
WITHOUT_UTILITIES = ("hashicorp/http-echo", "hello-world", "registry.k8s.io/kubectl", "registry.k8s.io/pause")
"""The images that contain only their own program, without a shell."""
_OWN_PROGRAMS = {
    **dict.fromkeys(("nginx", "nginxinc/nginx-unprivileged"), ("curl", "envsubst", "nginx")),
    "httpd": ("httpd-foreground",),
    "redis": ("docker-entrypoint.sh", "gosu", "redis-cli", "redis-server"),
    "memcached": ("docker-entrypoint.sh", "memcached"),
    "curlimages/curl": ("curl",),
}
"""The simulated programs that a minimal image adds to Debian or Alpine."""


def for_version(name: str, tag: str, server: Server) -> Server:
    """Return the requirements of the major version in *tag*. A tag without a version means the latest."""
    version = re.match(r"\d+", tag)
    major = int(version[0]) if version else math.inf
    # The image has required a password since the releases of February 2020: 10.12, 11.7 and 12.2.
    if name == "postgres" and re.match(r"(10\.(\d|1[01])|11\.[0-6]|12\.[01])(-|$)", tag):
        server = replace(server, variables=())
    if name == "postgres" and 10 <= major < math.inf:
        server = replace(server, version=str(major))
    if name == "postgres" and major >= 18:
        folder = "/var/lib/postgresql/18/docker"
        old = ("PGDATA", "/var/lib/postgresql/data", _POSTGRES_18)
        return replace(
            server, old_mount=old, empty_directory=("PGDATA", folder, _LOST_AND_FOUND), data=("PGDATA", folder, _MKDIR)
        )
    if name == "mysql" and major == 5:
        message = "[ERROR] --initialize specified but the data directory has files in it. Aborting."
        return replace(server, empty_directory=("", "/var/lib/mysql", message))
    if name == "redis" and major < 8:
        return replace(server, capabilities=_database("redis-server", "redis", 0).capabilities)
    return server


def missing_programs(name: str, tag: str) -> frozenset[str]:
    """Return the simulated and the common programs that a minimal image lacks."""
    if name not in _OWN_PROGRAMS:
        return frozenset()
    base = installed_programs("alpine" if "alpine" in tag or name == "curlimages/curl" else "debian")
    return frozenset({*KNOWN_PROGRAMS, *BUILTINS, *COMMAND_RUNNERS, *_COMMON_TOOLS} - base - {*_OWN_PROGRAMS[name]})
