"""Real kernels, which a Jupyter server with the course's configuration forks from its warm process."""

import json
import os
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.request import Request, urlopen

import psutil
import pytest
from jupyter_client.blocking.client import BlockingKernelClient

from k8scourse.course.launcher.lab import lab_environment
from k8scourse.kernels import CAN_FORK
from tools.browser.lab import TOKEN, Lab, serving

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not CAN_FORK, reason="kernels are forked only on Linux")]

IS_WARM = "'k8scourse.api' in __import__('sys').modules"
ORDINARY = {
    "argv": [sys.executable, "-m", "ipykernel_launcher", "-f", "{connection_file}"],
    "display_name": "Ordinary",
    "language": "python",
    "env": {"JPY_ORDINARY": "1"},  # A kernel with variables of its own is never forked.
}
PROBE_SET_UP = """
import asyncio, gc, locale, logging, multiprocessing, resource, signal, subprocess, time, warnings
import beside, package.inner
open("written_later.py", "w").write("VALUE = 3")
import written_later
with multiprocessing.Pool(1) as pool:
    from_child = pool.apply(beside.value)
"""
PROBES = (
    "beside.value(), package.inner.VALUE, written_later.VALUE, from_child",
    "sys.path",
    "sys.flags, sys._xoptions, sys.warnoptions, sys.dont_write_bytecode",
    "sys.executable, sys.prefix, sys.argv[:2], __name__",
    "sorted(item for item in os.environ.items() if not item[0].startswith('JPY_'))",
    "os.getcwd(), os.umask(os.umask(0o22)), os.getpgid(0) == os.getpid()",
    "sys.getfilesystemencoding(), locale.setlocale(locale.LC_ALL), time.tzname, sys.stdout.encoding",
    "sys.getrecursionlimit(), sys.getswitchinterval(), sys.get_int_max_str_digits()",
    "gc.isenabled(), gc.get_threshold(), resource.getrlimit(resource.RLIMIT_NOFILE)",
    "[signal.getsignal(number) for number in (signal.SIGCHLD, signal.SIGTERM, signal.SIGPIPE)]",
    "logging.root.level, logging.root.handlers, type(asyncio.get_running_loop())",
    "subprocess.run('cat; exit 3', shell=True).returncode",
    "get_ipython().getoutput(sys.executable + ' -c \"import beside; print(beside.value())\"')",
)


@contextmanager
def server(folder: Path) -> Iterator[Lab]:
    for name in ("work/a", "work/b", "site", "kernels/ordinary"):
        (folder / name).mkdir(parents=True)
    (folder / "site/sitecustomize.py").write_text("VERSION = 1")
    (folder / "kernels/ordinary/kernel.json").write_text(json.dumps(ORDINARY))
    for place in (folder, folder / "work"):
        (place / "webencodings.py").write_text("raise SystemExit")  # The warm process imports a module of this name.
    places = {name: str(folder) for name in ("JUPYTER_CONFIG_DIR", "JUPYTER_DATA_DIR", "JUPYTER_RUNTIME_DIR")}
    environment = {**os.environ, **lab_environment(), **places, "IPYTHONDIR": str(folder / "ipython")}
    environment["PYTHONPATH"] = str(folder / "site")
    with serving(folder, [sys.executable, "-m", "jupyterlab", "--allow-root"], environment) as lab:
        yield lab


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with server(tmp_path_factory.mktemp("server")) as lab:
        yield lab


def post(lab: Lab, path: str, content: object = None) -> str:
    request = Request(f"{lab.url}/api/{path}?token={TOKEN}", json.dumps(content or {}).encode())
    with urlopen(request) as response:
        return response.read().decode()


class Kernel:
    def __init__(self, lab: Lab, notebook: str, name: str = "python3") -> None:
        session = {"path": notebook, "name": notebook, "type": "notebook", "kernel": {"name": name}}
        self.id = json.loads(post(lab, "sessions", session))["kernel"]["id"]
        self.file = lab.work.parent / f"kernel-{self.id}.json"
        eventually(self.file.exists)

    @contextmanager
    def client(self) -> Iterator[BlockingKernelClient]:
        client = BlockingKernelClient(connection_file=str(self.file))
        client.load_connection_file()
        client.start_channels(hb=False)
        try:
            yield client
        finally:
            client.stop_channels()

    def value(self, expression: str, code: str = "") -> str:
        with self.client() as client:
            reply = client.execute(
                f"import os, sys\n{code}", user_expressions={"x": expression}, reply=True, timeout=120
            )
        return reply["content"]["user_expressions"]["x"]["data"]["text/plain"].strip("'")


def eventually(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def has_ended(pid: int) -> bool:
    try:
        return psutil.Process(pid).status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


def test_each_kernel_has_its_own_folder_environment_and_state(lab: Lab) -> None:
    one, other = Kernel(lab, "a/one.ipynb"), Kernel(lab, "b/other.ipynb")
    assert one.value(IS_WARM, "import k8scourse; k8scourse.mine = 1; os.environ['MINE'] = '1'") == "True"
    assert other.value("hasattr(sys.modules['k8scourse'], 'mine') or 'MINE' in os.environ") == "False"
    assert [Path(kernel.value("os.getcwd()")).name for kernel in (one, other)] == ["a", "b"]
    assert other.value("os.environ['JPY_SESSION_NAME']").endswith("other.ipynb")
    assert len({kernel.value("__import__('random').random()") for kernel in (one, other)}) == 2
    assert one.value("__import__('subprocess').run('exit 3', shell=True).returncode") == "3"
    assert "jupyter.widget.control" in one.value("list(__import__('comm').get_comm_manager().targets)")


def test_a_forked_kernel_answers_every_probe_as_an_ordinary_one_does(lab: Lab) -> None:
    (lab.work / "b/package").mkdir()
    (lab.work / "b/package/inner.py").write_text("VALUE = 2")
    (lab.work / "b/beside.py").write_text("def value(): return 1")
    forked, ordinary = Kernel(lab, "b/forked.ipynb"), Kernel(lab, "b/ordinary.ipynb", "ordinary")
    assert [kernel.value(IS_WARM, PROBE_SET_UP) for kernel in (forked, ordinary)] == ["True", "False"]
    assert forked.value(PROBES[0]) == "(1, 2, 3, 1)"
    assert {probe: forked.value(probe) for probe in PROBES} == {probe: ordinary.value(probe) for probe in PROBES}


def test_a_file_in_the_servers_folder_replaces_no_module_of_the_warm_process(lab: Lab) -> None:
    assert "site-packages" in Kernel(lab, "top.ipynb").value("sys.modules['webencodings'].__file__")


def test_a_kernel_is_interrupted_restarted_and_replaced_when_it_dies(lab: Lab) -> None:
    kernel = Kernel(lab, "a/busy.ipynb")
    first = int(kernel.value("os.getpid()"))
    with kernel.client() as client:
        client.execute("open('started', 'w').close()\nwhile True: __import__('time').sleep(0.1)")
        eventually((lab.work / "a/started").exists)
        post(lab, f"kernels/{kernel.id}/interrupt")
        assert client.get_shell_msg(timeout=120)["content"]["ename"] == "KeyboardInterrupt"
    post(lab, f"kernels/{kernel.id}/restart")
    assert has_ended(first)
    psutil.Process(int(kernel.value("os.getpid()"))).kill()
    assert kernel.value(IS_WARM) == "True"


def test_kernels_outlive_the_warm_process_and_see_updates_but_end_with_the_server(tmp_path: Path) -> None:
    with server(tmp_path) as lab:
        first = Kernel(lab, "first.ipynb")
        psutil.Process(int(first.value("os.getppid()"))).kill()
        assert Kernel(lab, "cold.ipynb").value("1 + 1") == "2"
        assert Kernel(lab, "warm.ipynb").value(IS_WARM) == "True"
        (tmp_path / "site/sitecustomize.py").write_text("VERSION = 'new'")
        assert Kernel(lab, "updated.ipynb").value("sys.modules['sitecustomize'].VERSION") == "new"
        pids = [int(first.value("os.getpid()")), *(one.pid for one in psutil.Process(lab.pid).children(recursive=True))]
        psutil.Process(lab.pid).kill()
        eventually(lambda: all(map(has_ended, pids)))
