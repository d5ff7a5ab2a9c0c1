"""Simulated network clients: wget, curl, nslookup, nc, ping, and database clients.

Messages match BusyBox 1.36 (networking/wget.c, nslookup.c, nc.c), curl 8, and each database's own client.
"""

import json
import re
from base64 import b64encode
from collections.abc import Sequence
from urllib.parse import quote, unquote, urlencode

from k8scourse.kube.machinery.unknown import require_known
from k8scourse.kube.next_steps import FORWARD
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.etcd_programs import SNAPSHOT
from k8scourse.kube.shell.filesystem import encode
from k8scourse.kube.shell.machine import (
    CLOSED,
    DNS_TIMEOUT,
    OPEN,
    REFUSED,
    SECOND,
    TIMED_OUT,
    UNKNOWN,
    Machine,
    NetworkReply,
    Program,
    ProgramResult,
    operands,
)
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.words import UnsupportedScriptError

# The cluster IP of the kube-dns Service.
DNS_SERVER = "10.96.0.10"
_CONNECT_TIMEOUT = 127
"""The Linux TCP connect timeout in seconds (tcp_syn_retries 6)."""
_RESOLVER_TIMEOUT = 10
"""The total resolver timeout in seconds for two attempts (resolv.conf(5): timeout, attempts)."""
REASONS = {
    200: "OK",
    201: "Created",
    202: "Accepted",
    301: "Moved Permanently",
    302: "Moved Temporarily",
    303: "See Other",
    307: "Temporary Redirect",
    308: "Permanent Redirect",
    400: "Bad Request",
    401: "Unauthorized",
    403: "Forbidden",
    404: "Not Found",
    405: "Not Allowed",
    500: "Internal Server Error",
    502: "Bad Gateway",
    503: "Service Temporarily Unavailable",
    504: "Gateway Time-out",
}
"""The reason phrases of HTTP status codes, in the wording of nginx."""
_CONDITIONAL_HEADERS = {"if-match", "if-modified-since", "if-none-match", "range"}
_PROXY_VARIABLES = {"http_proxy", "https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"}
_MAX_SEARCH_DOMAINS = 32
_NO_SERVERS = ";; connection timed out; no servers could be reached\n\n"
_USER_AGENTS = {"curl": "curl/8.14.1", "wget": "Wget"}
_UNTRUSTED = "SSL certificate problem: unable to get local issuer certificate"
_ACCOUNT_FILES = "/var/run/secrets/kubernetes.io/serviceaccount"
KUBECTL = "kubectl://"
"""The start of the internal URL with which a container asks its network to run a kubectl command."""
_UNKNOWN_STATUS = "(not simulated)"
_MIN_ERROR_STATUS = 400
"""The lowest HTTP error status."""
_WGET_OPTIONS = (
    "q,quiet S,server-response spider O,output-document= T,timeout= t,tries= header= U,user-agent= post-data= "
    "no-check-certificate c,continue n= no-verbose"
)
_NGINX_BODY_LIMIT = 1024 * 1024
_CURL_OPTIONS = (
    "s,silent S,show-error f,fail I,head i,include v,verbose k,insecure location,L o,output= O,remote-name "
    "w,write-out= m,max-time= connect-timeout= header,H= resolve= user,u= cookie,b= X,request= A,user-agent= "
    "d,data,data-raw,data-binary,json= cacert= retry= retry-delay= retry-connrefused 4,ipv4 no-progress-meter"
)
"""The simulated options. Any other option is reported as not simulated."""


def _send_request(machine: Machine, url: str, elapsed: int) -> NetworkReply:
    # Only the etcd programs may use their internal scheme.
    if machine.network is None or url.startswith(SNAPSHOT):
        # The result cannot be determined without a network.
        raise UnsupportedScriptError(f"a request to {url}")
    _check_resolver_files(_host_and_port(url.partition("#")[0])[0], machine)
    reply = machine.network.ask(url, machine.now + elapsed)
    require_known(reply.unknown)
    if reply.missing:
        raise UnsupportedScriptError(reply.missing, advice=FORWARD if "/proxy" in url else "")
    return reply


def _check_resolver_files(host: str, machine: Machine) -> None:
    """Raise UnsupportedScriptError if a change to /etc/hosts or /etc/resolv.conf may affect the name *host*."""
    for path, original in () if re.fullmatch(r"[\d.]*", host) else machine.resolver_files.items():
        current = machine.files.get(path, "")
        changed_lines = set(current.splitlines()) ^ set(original.splitlines())
        if any(host in line.split() if path == "/etc/hosts" else host != "localhost" for line in changed_lines):
            raise UnsupportedScriptError(f"resolving {host} after a change to {path}")


def _hosts_entry(host: str, machine: Machine) -> NetworkReply | None:
    """Look *host* up in /etc/hosts, as the C library does before it asks a DNS server."""
    entries = (line.split() for line in machine.files.get("/etc/hosts", "").splitlines() if not line.startswith("#"))
    return next((NetworkReply(OPEN, words[1], (words[0],)) for words in entries if host in words[1:]), None)


def _host_and_port(url: str) -> tuple[str, str]:
    scheme, _, rest = url.partition("://")
    # Skip the user info before the @.
    host, _, port = rest.partition("/")[0].partition("?")[0].rpartition("@")[2].partition(":")
    return host, port or ("443" if scheme == "https" else "80")


def _wait_time(reply: NetworkReply, limit: int | None) -> int:
    """Return how long a client waits for this outcome, in nanoseconds."""
    if reply.outcome == DNS_TIMEOUT:
        # DNS has a separate timeout.
        return _RESOLVER_TIMEOUT * SECOND
    return (limit or _CONNECT_TIMEOUT * SECOND) if reply.outcome == TIMED_OUT else 0


def _seconds(value: str) -> int | None:
    """Convert a number of seconds to nanoseconds, or return None."""
    try:
        return round(float(value) * SECOND)
    except ValueError, OverflowError:
        return None


def _request_headers(program: str, url: str, options: Options) -> dict[str, str]:
    """Return the headers that the client sends, by lowercase name. Those on the command line replace its own."""
    headers = {"user-agent": options.get("A") or options.get("U") or _USER_AGENTS[program]}
    if program == "curl":
        headers["accept"] = "*/*"
    url_login = re.match(r"\w+://([^/?#]*)@", url)
    if login := options.get("user") or (unquote(url_login[1]) if url_login else ""):
        headers["authorization"] = f"Basic {b64encode(encode(login)).decode()}"
    # Without an equals sign, the value is the name of a file.
    if "=" in options.get("cookie"):
        headers["cookie"] = ";".join(options.all("cookie"))
    lines = (line.partition(":") for line in options.all("header"))
    return headers | {name.lower(): value.strip() for name, _, value in lines}


def _request_details(options: Options, headers: dict[str, str], machine: Machine) -> dict[str, str]:
    """Return what a request carries besides its URL. It is sent in the URL's fragment."""
    # curl joins the values of several -d options into one form.
    parts = [machine.read_file(part[1:]) if part.startswith("@") else part for part in options.all("d")]
    return {
        "agent": headers["user-agent"],
        "method": options.get("X")
        or ("HEAD" if "I" in options else "POST" if "d" in options or "post-data" in options else ""),
        "type": headers.get("content-type", ""),
        "body": "&".join(parts) or options.get("post-data"),
    }


def _http_request(program: str, url: str, options: Options, machine: Machine, elapsed: int) -> NetworkReply:
    """Send a request. Raise UnsupportedScriptError if the result depends on credentials or on a redirect's target."""
    headers = _request_headers(program, url, options)
    if unsupported := sorted(_CONDITIONAL_HEADERS & headers.keys() | _PROXY_VARIABLES & machine.variables.keys()):
        raise UnsupportedScriptError(f"{program} with {unsupported[0]}")
    if not re.match(r"https?://[^/:?#]*(@|(:\d{1,5})?([/?#]|$)|:[^/]*@)", url):
        raise UnsupportedScriptError(f"{program} {url}")
    target, name = url.partition("#")[0], headers.get("host", "").partition(":")[0]
    host, port = _host_and_port(url)
    for entry in options.all("resolve"):
        if entry.startswith(f"{host}:{port}:"):
            target, name = target.replace(host, entry.split(":", 2)[2], 1), name or host
    details = {"host": name, **_request_details(options, headers, machine)}
    others = [f"{key}:{value}" for key, value in headers.items() if key != "host"]
    fragment = urlencode({key: value for key, value in {**details, "header": others}.items() if value}, doseq=True)
    reply = _send_request(machine, f"{target}#{fragment}", elapsed)
    code = reply.code or 0
    is_discarded = "spider" in options or "/dev/null" in (options.get("o"), options.get("O"))
    if reply.is_placeholder and is_discarded and "w" not in options and not reply.is_port_assumed:
        # The command only tests the connection, which is simulated.
        machine.record(Kind.RESPONSE, f"the response from {url.partition('#')[0]}")
    elif reply.is_placeholder:
        _assume_response(url.partition("#")[0], machine, reply)
    if code and len(details["body"]) > _NGINX_BODY_LIMIT:
        machine.record(Kind.RESPONSE, "the size check of this request (by default, nginx answers 413 above 1 MiB)")
    if code and any(name in options for name in ("Iiv" if program == "curl" else "S")):
        machine.record(Kind.OMISSION, "some HTTP headers")
    if reply.has_cluster_certificate:
        return reply
    if reply.is_placeholder and machine.is_piped:
        machine.unknown_output[:] = [program]
    if code and url.startswith("https:") and port in ("80", "8080"):
        raise UnsupportedScriptError(f"TLS on port {port}, which usually serves plain HTTP")
    has_login = "cookie" in options or headers.keys() & {"authorization", "cookie"}
    if code in (302, 401) and has_login and not reply.is_from_application:
        raise UnsupportedScriptError(f"{program} with credentials")
    if code // 100 == 3 and (program == "wget" or "location" in options):
        raise UnsupportedScriptError(f"{program} following a redirect (status {code})")
    return reply


def _assume_response(server: str, machine: Machine, reply: NetworkReply) -> None:
    detail = _doubt(reply) or " (the request reached the host)"
    machine.assume(f"the response from {server}{detail}", Kind.RESPONSE)


def _doubt(reply: NetworkReply) -> str:
    return f" ({reply.doubt})" if reply.doubt else ""


def _status_line(reply: NetworkReply) -> str:
    if reply.is_placeholder:
        return f"HTTP/1.1 {_UNKNOWN_STATUS}"
    return f"HTTP/1.1 {reply.code} {REASONS.get(reply.code or 0, '')}".rstrip()


def _connect_error(reply: NetworkReply, machine: Machine) -> str:
    """Return the C library's message for a failed connection."""
    if reply.outcome == REFUSED:
        return "Connection refused"
    return "Operation timed out" if machine.musl else "Connection timed out"


def wget(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate BusyBox wget, which saves the page to a file or, with -O -, prints it."""
    options = Options(argv, _WGET_OPTIONS)
    if not options.operands:
        return ProgramResult(1, errors="wget: missing URL\n")
    if options.operands[1:]:
        raise UnsupportedScriptError("wget with several URLs")
    url = options.operands[0] if "://" in options.operands[0] else f"http://{options.operands[0]}"
    host, port = _host_and_port(url)
    limit = _seconds(options.get("T"))
    reply = _http_request("wget", url, options, machine, elapsed)
    # BusyBox prints the same error for a DNS timeout and an unknown name.
    if reply.outcome in (UNKNOWN, DNS_TIMEOUT):
        return ProgramResult(1, duration=_wait_time(reply, limit), errors=f"wget: bad address '{host}'\n")
    place = reply.addresses[0] if reply.addresses else host
    quiet = "q" in options
    start = "" if quiet else f"Connecting to {host} ({place}:{port})\n"
    if reply.outcome != OPEN:
        why = _connect_error(reply, machine)
        text = f"wget: can't connect to remote host ({place}): {why}\n"
        # wget's own timeout has a different message from the kernel's.
        if reply.outcome == TIMED_OUT and limit:
            text = "wget: download timed out\n"
        elif reply.outcome == CLOSED:
            text = "wget: error getting response\n"
        return ProgramResult(1, duration=_wait_time(reply, limit), errors=start + text)
    if "S" in options and reply.code:
        start += "".join(f"  {line}\n" for line in (_status_line(reply), *reply.headers.splitlines()))
    if reply.code is not None and reply.code >= _MIN_ERROR_STATUS:
        return ProgramResult(1, errors=f"{start}wget: server returned error: {_status_line(reply)}\n")
    if "spider" in options:
        return ProgramResult(errors=start if quiet else f"{start}remote file exists\n")
    # The default file name is the last segment of the URL.
    target = options.get("O") or url.partition("://")[2].partition("/")[2].rpartition("/")[2]
    if target == "-":
        return ProgramResult(
            output=reply.page, errors=start if quiet else f"{start}writing to stdout\nwritten to stdout\n"
        )
    target = target or "index.html"
    if "O" not in options and "c" not in options and machine.is_container and machine.path(target) in machine.files:
        return ProgramResult(1, errors=f"{start}wget: can't open '{target}': File exists\n")
    progress = start if quiet else f"{start}saving to '{target}'\n'{target}' saved\n"
    return ProgramResult(files=((target, reply.page),), errors=progress)


def curl(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate curl, which prints the page or, with -o, saves it. HTTP errors fail only with -f."""
    options = Options(argv, _CURL_OPTIONS)
    if not options.operands:
        return ProgramResult(2, errors="curl: (2) no URL specified\n")
    if options.operands[1:]:
        raise UnsupportedScriptError("curl with several URLs")
    url = options.operands[0] if "://" in options.operands[0] else f"http://{options.operands[0]}"
    host, port = _host_and_port(url)
    reply = _http_request("curl", url, options, machine, elapsed)
    # These timeouts are equivalent here, because only connecting takes time.
    limits = [_seconds(options.get(name)) for name in ("connect-timeout", "m")]
    limit = min(filter(None, limits), default=None)
    spent = _wait_time(reply, limit)
    error = _curl_error(reply, host, port, spent, fails="f" in options)
    # Unlike the limits of wget and nc, those of curl include the name lookup.
    if reply.outcome == DNS_TIMEOUT and limit and limit <= spent:
        spent = limit
        error = 28, f"Resolving timed out after {limit // 1_000_000} milliseconds"
    if reply.has_cluster_certificate and "k" not in options and (tls_error := _certificate_error(options, machine)):
        error = tls_error
        reply = reply._replace(code=None)
    code, text = error or (0, "")
    is_transient = code in (6, 28) or (code == 7 and "retry-connrefused" in options) or (reply.code or 0) >= 500
    if is_transient and options.number("retry"):
        raise UnsupportedScriptError("repeating a failed request with curl --retry")
    page = "" if error or "I" in options else reply.page
    if ("I" in options or "i" in options) and not error:
        page = f"{_status_line(reply)}\r\n{reply.headers}\r\n{page}"
    target = options.get("o", url.rpartition("/")[2] if "O" in options else "-")
    # Scripts rely on 000 when there is no response.
    status = _UNKNOWN_STATUS if reply.is_placeholder else f"{reply.code or 0:03}"
    written = options.get("w").replace("%{http_code}", status).replace("\\n", "\n")
    if "%{" in written:
        raise UnsupportedScriptError(f"curl -w {options.get('w')}")
    # -sS hides progress but still reports errors.
    errors = f"curl: ({code}) {text}\n" if text and ("s" not in options or "S" in options) else ""
    if "v" in options and reply.code:
        errors = f"< {_status_line(reply)}\n{errors}"
    # A failed request writes no file.
    files = ((target, page),) if target not in ("/dev/null", "-") and not error else ()
    return ProgramResult(code, (page if target == "-" else "") + written, spent, files, errors)


def _certificate_error(options: Options, machine: Machine) -> tuple[int, str] | None:
    """Return curl's exit code and message if it cannot verify the API server's certificate."""
    path = options.get("cacert") or machine.variables.get("CURL_CA_BUNDLE")
    if not path:
        return 60, _UNTRUSTED
    if "BEGIN CERTIFICATE" not in machine.files.get(machine.path(path), ""):
        return 77, f"error setting certificate file: {path}"
    return None


def kubectl(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate kubectl in a container, where it uses the token of the pod's ServiceAccount."""
    command = {
        "arguments": argv[1:],
        "stdin": machine.read() if "-" in argv else "",
        "token": machine.files.get(f"{_ACCOUNT_FILES}/token"),
        "namespace": machine.files.get(f"{_ACCOUNT_FILES}/namespace", "default"),
    }
    reply = _send_request(machine, f"{KUBECTL}#{quote(json.dumps(command))}", elapsed)
    if reply.outcome != OPEN:
        errors = "Unable to connect to the server: dial tcp 10.96.0.1:443: i/o timeout\n"
        return ProgramResult(1, duration=30 * SECOND, errors=errors)
    code, output, errors = json.loads(reply.page)
    return ProgramResult(code, output, errors=errors)


def _curl_error(reply: NetworkReply, host: str, port: str, spent: int, *, fails: bool) -> tuple[int, str] | None:
    """Return the exit code and message for a failed request, or None."""
    if reply.outcome in (UNKNOWN, DNS_TIMEOUT):
        return 6, f"Could not resolve host: {host}"
    if reply.outcome == REFUSED:
        return 7, f"Failed to connect to {host} port {port} after 0 ms: Could not connect to server"
    if reply.outcome == CLOSED:
        return 52, "Empty reply from server"
    if reply.outcome == TIMED_OUT:
        return 28, f"Failed to connect to {host} port {port} after {spent // 1_000_000} ms: Timeout was reached"
    # Without -f, an HTTP error response counts as success.
    if fails and reply.code is not None and reply.code >= _MIN_ERROR_STATUS:
        return 22, f"The requested URL returned error: {reply.code}"
    return None


def _query(argv: Sequence[str], words: Sequence[str], machine: Machine, elapsed: int) -> NetworkReply:
    """Look up the addresses of words[0], at the server words[1] if there is one."""
    server = words[1] if len(words) > 1 and words[1] != DNS_SERVER else ""
    has_type = any(re.fullmatch(r"-(type|query|q)=(?!a$).*|-t|-x", word.lower()) for word in argv)
    # Only address records are simulated, and only the cluster's DNS Service and public servers.
    if has_type or len(words) > 2 or re.fullmatch(r"[\d.]+", words[0]) or not re.fullmatch(r"(?!10\.)[\d.]*", server):
        raise UnsupportedScriptError(" ".join(argv))
    return _send_request(machine, f"dns://{words[0]}{server and f'#host={server}'}", elapsed)


def nslookup(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate BusyBox nslookup, which prints the DNS server and the resolved addresses."""
    if not (words := operands(argv)):
        return ProgramResult(1, errors="Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n")
    host, *chosen_server = words
    listed = _hosts_entry(host, machine) if machine.has_old_busybox else None
    # The name in the Pod's own namespace goes last, because explanations name the latest failure.
    names = reversed(_queried(host, machine))
    replies = [listed or _query(argv, [name, *chosen_server], machine, elapsed) for name in names][::-1]
    # BusyBox prints this to stdout, not stderr.
    if replies[0].outcome == DNS_TIMEOUT:
        return ProgramResult(1, _NO_SERVERS, _wait_time(replies[0], None))
    server = (*chosen_server, *_resolver_setting("nameserver", machine), "of the node")[0]
    if server != DNS_SERVER:
        machine.record(Kind.STEP, f"the connection to the DNS server {server}")
    if machine.has_old_busybox:
        return _old_nslookup(host, server, replies[0])
    # BusyBox separates the port with a colon, whereas other implementations use #.
    text = f"Server:\t\t{server}\nAddress:\t{server}:53\n\n"
    for reply in replies:
        if reply.alias:
            text += f"{reply.alias}\tcanonical name = {reply.name}\n"
        answers = "".join(f"Name:\t{reply.name}\nAddress: {address}\n" for address in reply.addresses)
        text += f"{answers}\n" if answers else f"** server can't find {reply.name or host}: NXDOMAIN\n\n"
    return ProgramResult(int(not all(reply.addresses for reply in replies)), text)


def _resolver_setting(keyword: str, machine: Machine) -> list[str]:
    lines = (line.split() for line in machine.files.get("/etc/resolv.conf", "").splitlines())
    return [word for words in lines if words[:1] == [keyword] for word in words[1:]]


def _queried(host: str, machine: Machine) -> list[str]:
    """Return the names that nslookup asks for. One without a final dot is subject to the search list.

    Since 1.29, BusyBox tries every search domain for a name without a dot, and fails unless all of them resolve. It
    does not use the search list for other names.
    """
    is_new_busybox = machine.lacks is not None and machine.lacks("dig") and not machine.has_old_busybox
    if not is_new_busybox or re.fullmatch(r"[\d.]+", host):
        return [host]
    domains = _resolver_setting("search", machine)[:_MAX_SEARCH_DOMAINS] if "." not in host else []
    return [f"{host}.{domain}." for domain in domains] or [f"{host.rstrip('.')}."]


def _old_nslookup(host: str, server: str, reply: NetworkReply) -> ProgramResult:
    """Format a result as BusyBox 1.28 does. Of the names after the addresses, only a Service's is known."""
    server_name = " kube-dns.kube-system.svc.cluster.local" if server == DNS_SERVER else ""
    head = f"Server:    {server}\nAddress 1: {server}{server_name}\n\n"
    if not reply.addresses:
        return ProgramResult(1, head, errors=f"nslookup: can't resolve '{host}'\n")
    name = f" {reply.name}" if len(reply.addresses) == 1 else ""
    lines = (f"Address {number}: {address}{name}\n" for number, address in enumerate(reply.addresses, 1))
    return ProgramResult(output=f"{head}Name:      {host}\n{''.join(lines)}")


def lookup(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate `getent hosts NAME`, `host NAME`, and `dig +short NAME`."""
    words = [word for word in operands(argv) if not word.startswith(("+", "@"))]
    # Other getent databases are not simulated.
    if argv[0] == "getent":
        if words[:1] not in (["hosts"], ["ahosts"]):
            raise UnsupportedScriptError(" ".join(argv))
        words = words[1:]
    if not words or any(word.startswith("-") for word in argv):
        raise UnsupportedScriptError(" ".join(argv))
    if argv[0] == "dig":
        # dig uses the search list only with +search.
        words = [word for word in words if word.upper() != "A"] or words
        words[0] = words[0] if "+search" in argv else f"{words[0].rstrip('.')}."
        words += [word[1:] for word in argv if word.startswith("@")]
    if argv[0] == "dig" and "+short" not in argv:
        machine.record(Kind.OMISSION, "everything that dig prints besides the addresses")
    listed = _hosts_entry(words[0], machine) if argv[0] == "getent" else None
    reply = listed or _query(argv, words, machine, elapsed)
    if reply.outcome == DNS_TIMEOUT and argv[0] != "getent":
        return ProgramResult(9 if argv[0] == "dig" else 1, _NO_SERVERS, _wait_time(reply, None))
    if argv[0] == "host":
        if not reply.addresses:
            return ProgramResult(1, f"Host {words[0]} not found: 3(NXDOMAIN)\n")
        return ProgramResult(output="".join(f"{reply.name} has address {address}\n" for address in reply.addresses))
    if argv[0] == "dig":
        return ProgramResult(output="".join(f"{address}\n" for address in reply.addresses))
    # The address column is 16 characters wide.
    return ProgramResult(0 if reply.addresses else 2, "".join(f"{one:<16}{reply.name}\n" for one in reply.addresses))


def netcat(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate `nc HOST PORT`, which checks whether the port is open."""
    options = Options(argv, "z v w= u n N 4")
    if len(options.operands) < 2:
        return ProgramResult(1, errors="BusyBox v1.36.1 multi-call binary.\n")
    host, port, *others = options.operands
    if others or re.fullmatch(r"\d+-\d+", port):
        raise UnsupportedScriptError("nc with several ports")
    if not port.isalnum():
        return ProgramResult(1, errors=f"nc: bad port '{port}'\n")
    reply = _send_request(machine, f"{'udp' if 'u' in options else 'tcp'}://{host}:{port}", elapsed)
    if reply.outcome in (UNKNOWN, DNS_TIMEOUT):
        return ProgramResult(1, duration=_wait_time(reply, None), errors=f"nc: bad address '{host}'\n")
    place = f"{host} ({reply.addresses[0] if reply.addresses else host}:{port})"
    if reply.outcome == OPEN:
        if "z" not in options and (machine.read().strip() or machine.has_terminal):
            _assume_response(f"{host}:{port}", machine, reply)
        elif reply.is_port_assumed:
            machine.record(Kind.RESPONSE, f"the connection to {host}:{port}{_doubt(reply)}")
        return ProgramResult(errors=f"{place} open\n" if "v" in options else "")
    why = _connect_error(reply, machine)
    # -z only checks the port and prints nothing without -v.
    prints_error = "v" in options or "z" not in options
    waited = _wait_time(reply, _seconds(options.get("w")))
    return ProgramResult(1, duration=waited, errors=f"nc: {place}: {why}\n" if prints_error else "")


def ping(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate `ping -c`. Pods respond, but Service IPs do not."""
    options = Options(argv, "c= W= w= q 4")
    if not options.operands:
        raise UnsupportedScriptError(" ".join(argv))
    # The result then depends on the image's ping and on the runtime's net.ipv4.ping_group_range.
    if "NET_RAW" not in machine.identity.capabilities:
        raise UnsupportedScriptError("ping without the NET_RAW capability")
    host, count = options.operands[0], options.number("c")
    # A cluster IP has forwarding rules only for the Service's ports, not for ICMP.
    reply = _send_request(machine, f"icmp://{host}", elapsed)
    if not reply.addresses:
        return ProgramResult(1, errors=f"ping: bad address '{host}'\n")
    # Without -c it never ends.
    if not count:
        raise UnsupportedScriptError(" ".join(argv))
    start = f"PING {host} ({reply.addresses[0]}): 56 data bytes\n"
    answered = reply.outcome == OPEN
    lines = "".join(
        f"64 bytes from {reply.addresses[0]}: seq={index} ttl=64 time=0.100 ms\n"
        for index in range(count if answered else 0)
    )
    end = (
        f"\n--- {host} ping statistics ---\n{count} packets transmitted, {count if answered else 0} packets received, "
        f"{0 if answered else 100}% packet loss\n"
    )
    # ping sends one packet per second and waits ten more seconds for lost replies.
    return ProgramResult(
        0 if answered else 1, start + lines + end, (count - 1) * SECOND if answered else (count + 9) * SECOND
    )


_CLIENT_ERRORS = {
    REFUSED: ("Connection refused", 111, "connect ECONNREFUSED"),
    TIMED_OUT: ("Connection timed out", 110, "connect ETIMEDOUT"),
    UNKNOWN: ("Name or service not known", -2, "getaddrinfo ENOTFOUND"),
    DNS_TIMEOUT: ("Temporary failure in name resolution", -3, "getaddrinfo EAI_AGAIN"),
}
"""The glibc message, error number and Node.js message for each failure."""
_PING_OPTIONS = {
    "pg_isready": "h,host= p,port= U,username= d,dbname= t,timeout= q,quiet",
    "mysqladmin": "h,host= P,port= u,user= p,password= s,silent",
    "redis-cli": "h= p= u= a= raw no-auth-warning",
}
"""The options that do not change the result of a health check."""

_DOWNLOADS = (
    (r"apk add (\S+)", "dl-cdn.alpinelinux.org:443", 1, "ERROR: unable to select packages:\n  {} (no such package)"),
    (r"apt(?:-get)? install (\S+)", "deb.debian.org:80", 100, "E: Unable to locate package {}"),
    (r"pip3? install (?!\S*(?:/|\.whl))([^\s.]\S*)", "pypi.org:443", 1, "ERROR: No matching distribution found for {}"),
    (r"npm (install|i|ci|add)\b", "registry.npmjs.org:443", 1, "npm error code {symbol}"),
    (
        r"git clone .*?(https://(\S*@)?(?P<host>[\w.-]+)/\S*)",
        "{host}:443",
        128,
        "fatal: unable to access '{}/': {why}",
    ),
    (r"git clone .*?(git@(?P<host>[\w.-]+):[^\d])", "{host}:22", 128, "fatal: Could not read from remote repository."),
)
"""A command without its options, the server that it downloads from, and its exit code and message if it cannot."""
_OTHER_SOURCE = re.compile(r"(?i)https?_proxy=|index[-_]url|no[-_]index|config_registry=|--registry|offline| -i ")


def connection_error(reply: NetworkReply) -> str:
    """Return the message of glibc for a failed connection or name lookup."""
    return _CLIENT_ERRORS.get(reply.outcome, _CLIENT_ERRORS[REFUSED])[0]


def download_error(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult | None:
    """Return the error of a package manager or `git clone` if its server is unreachable."""
    # The result of using a proxy, a mirror or a cache is not simulated.
    if machine.network is None or _OTHER_SOURCE.search(" ".join((*argv, *(f"{name}=" for name in machine.variables)))):
        return None
    for command, server, code, message in _DOWNLOADS:
        if match := re.match(command, " ".join((argv[0], *operands(argv)))[:500]):
            host, _, port = server.format(**match.groupdict()).partition(":")
            reply = _send_request(machine, f"tcp://{host}:{port}", elapsed)
            if reply.outcome != OPEN:
                waited, symbol = _wait_time(reply, None), _CLIENT_ERRORS.get(reply.outcome, _CLIENT_ERRORS[REFUSED])[2]
                _, why = _curl_error(reply, host, port, waited, fails=False) or (0, "")
                text = message.format(match[1], why=why, symbol=symbol.split()[1])
                return ProgramResult(code, duration=waited, errors=f"{text}\n")
    return None


def _option(argv: Sequence[str], short: str, long: str) -> str | None:
    """Return the value of an option of a program whose other options are not known, or None."""
    match = re.search(rf"\0(?:-{short}\0?|--{long}[=\0])([^\0]*)", "\0".join(argv))
    return match[1] if match else None


def _database_client(port: int, letter: str, code: int, success_output: str, failed: str, unknown: str = "") -> Program:
    """Create a database client that only checks connectivity to *port*, or to the port in option *letter*.

    On failure, it exits with *code* and prints *failed*, or *unknown* if that is set and the host does not resolve.
    """

    def run(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
        variables = machine.variables if argv[0].startswith(("psql", "pg_")) else {}
        url = re.search(r"\b(?:postgres|redis|mongo)\w*://(?:\S{0,256}@)?([\w.-]+)(?::(\d+))?", " ".join(argv))
        host = url[1] if url else _option(argv, "h", "host") or variables.get("PGHOST") or "localhost"
        # `-h` means help without a value and host with one.
        if {"--help", "--version", "-V"}.intersection(argv) or argv[-1] == "-h":
            raise UnsupportedScriptError(" ".join(argv))
        # A non-numeric value may be a password (`-pSECRET`).
        ports = (url[2] if url else None, _option(argv, letter, "port"), variables.get("PGPORT"))
        number = next((value for value in ports if value and value.isdigit()), str(port))
        reply = _send_request(machine, f"tcp://{host}:{number}", elapsed)
        names = {"host": host, "port": number}
        if reply.outcome == OPEN:
            if argv[0] in _PING_OPTIONS:
                command = [word.lower() for word in Options(argv, _PING_OPTIONS[argv[0]]).operands]
                if command != ([] if argv[0] == "pg_isready" else ["ping"]):
                    raise UnsupportedScriptError(" ".join(argv))
            # A client without a fixed output runs queries, which need credentials and data.
            if not success_output:
                machine.assume(argv[0])
            elif reply.needs_password or reply.is_port_assumed:
                _assume_response(f"{host}:{number}", machine, reply)
            is_quiet = argv[0] == "pg_isready" and {"-q", "--quiet"}.intersection(argv)
            return ProgramResult(output="" if is_quiet else success_output.format(**names))
        why, errno, symbol = _CLIENT_ERRORS.get(reply.outcome, _CLIENT_ERRORS[REFUSED])
        text = (unknown or failed) if reply.outcome in (UNKNOWN, DNS_TIMEOUT) else failed
        errors = text.format(**names, why=why, errno=errno, symbol=symbol)
        return ProgramResult(code, duration=_wait_time(reply, 3 * SECOND), errors=errors)

    return run


REDIS_LIST = "redis-list://"
"""The scheme of a request for a list. The response has its values as lines, or a status of 401 and the error."""
_REDIS_ERROR = "Could not connect to Redis at {host}:{port}: {why}\n"
_ping_redis = _database_client(6379, "p", 1, "PONG\n", _REDIS_ERROR)


_LIST_COMMANDS = {
    **dict.fromkeys(("llen", "lpop", "rpop", "del"), ""),
    **dict.fromkeys(("lpush", "rpush"), ".+"),
    "lrange": r"-?\d{1,9} -?\d{1,9}",
}
"""The pattern of the arguments after the list's name."""


def redis_cli(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Run PING or a command on a list, with the output that redis-cli has without a terminal."""
    if _LIST_COMMANDS.keys().isdisjoint(word.lower() for word in argv):
        return _ping_redis(argv, machine, elapsed)
    options = Options(argv, "h= p= a= raw no-auth-warning", stop=True)
    if len(options.operands) < 2:
        raise UnsupportedScriptError(" ".join(argv))
    command, name, *arguments = options.operands
    pattern = _LIST_COMMANDS.get(command.lower())
    # A list is stored as a file with one value on each line.
    is_storable = re.fullmatch(r"[^\s/]+", name) and all(word.splitlines() == [word] for word in arguments)
    if pattern is None or not is_storable or not re.fullmatch(pattern, " ".join(arguments)):
        raise UnsupportedScriptError(" ".join(argv))
    return _send_to_redis([command.lower(), name, *arguments], options, machine, elapsed)


def _send_to_redis(words: list[str], options: Options, machine: Machine, elapsed: int) -> ProgramResult:
    """Send a command. If the server rejects the password, redis-cli says so and sends the command anyway."""
    host = options.get("h", "127.0.0.1")
    port = options.get("p", "6379")

    def send(password: str) -> NetworkReply:
        query = urlencode({"password": password, "word": words}, doseq=True)
        return _send_request(machine, f"{REDIS_LIST}{host}:{port}#{query}", elapsed)

    password = options.get("a", machine.variables.get("REDISCLI_AUTH", ""))
    reply = send(password)
    errors = ""
    if password and reply.code is not None:
        errors = f"AUTH failed: {reply.page}\n"
        reply = send("")
    if reply.outcome != OPEN:
        return ProgramResult(1, errors=_REDIS_ERROR.format(host=host, port=port, why=reply.page))
    return ProgramResult(output=f"{reply.page}\n" if reply.code is None else f"{reply.page}\n\n", errors=errors)


PROGRAMS: dict[str, Program] = {
    "wget": wget,
    "curl": curl,
    "nslookup": nslookup,
    "getent": lookup,
    "host": lookup,
    "dig": lookup,
    "nc": netcat,
    "ncat": netcat,
    "netcat": netcat,
    "telnet": netcat,
    "ping": ping,
    "pg_isready": _database_client(
        5432, "p", 2, "{host}:{port} - accepting connections\n", "{host}:{port} - no response\n"
    ),
    "psql": _database_client(
        5432,
        "p",
        2,
        "",
        'psql: error: connection to server at "{host}", port {port} failed: {why}\n',
        'psql: error: could not translate host name "{host}" to address: {why}\n',
    ),
    "mysqladmin": _database_client(
        3306, "P", 1, "mysqld is alive\n", "mysqladmin: connect to server at '{host}' failed\n"
    ),
    "mysql": _database_client(
        3306,
        "P",
        1,
        "",
        "ERROR 2003 (HY000): Can't connect to MySQL server on '{host}:{port}' ({errno})\n",
        "ERROR 2005 (HY000): Unknown MySQL server host '{host}' ({errno})\n",
    ),
    "redis-cli": redis_cli,
    "mongosh": _database_client(
        27017, "p", 1, "", "MongoNetworkError: {symbol} {host}:{port}\n", "MongoNetworkError: {symbol} {host}\n"
    ),
}
"""The programs by name."""
