"""The cost of visitors, and the live picture's frame rate: python -m benchmarks.picture"""

from __future__ import annotations

import shutil
import sys
import tempfile
from pathlib import Path
from statistics import median

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, best_of, report, side_by_side
from k8scourse import Cluster
from tools.browser.lab import running_browser, running_lab

DEPLOY = "kubectl create deploy web --image=nginx --replicas={}; kubectl expose deploy web --port=80; sleep 10"
CELL = f"""
from k8scourse import Cluster
from k8scourse.widgets import LivePicture
cluster = Cluster(start_delays=True, visitors={{"url": "http://web"}})
cluster.shell("{DEPLOY.format(30)}; kubectl delete pods --all; sleep 10")
LivePicture(cluster)
"""
FRAME_SECONDS = """async () => {
    const start = performance.now();
    let frames = 0;
    for (; performance.now() - start < 7000; frames++) await new Promise(requestAnimationFrame);
    return 7 / frames;
}"""
COMMANDS = f"""
import sys, time
from k8scourse import Cluster, widgets
cluster = Cluster(start_delays=True, visitors={{"url": "http://web"}})
cluster.shell("{DEPLOY.format(3)}")
handlers = widgets.Workbench(cluster).message_handlers()
waited = 0
for turn in range(20):
    for line in ("get pods", f"scale deploy web --replicas={{2 + turn % 3}}", "describe service web"):
        start = time.process_time()
        assert "web" in str(handlers["act"]({{"action": ["line", "kubectl " + line]}}))
        answered = time.process_time()
        handlers["act"]({{"action": ["wait", 3]}})
        handlers["update"]({{}})
        waited += (time.process_time() if sys.argv[1] == "picture" else answered) - start
print(waited / 60)
"""
"""The kernel's time from Enter to the `output` or to the `picture`.
The picture is drawn between the commands, as in the browser."""


def enter_to(end: str, goal: float) -> Measurement:
    """Type the same commands now and at the baseline, with the picture and visitors."""
    with baseline_checkout() as baseline:
        shutil.copytree(ROOT / "k8scourse/widgets/static", baseline / "k8scourse/widgets/static")
        rounds = [side_by_side([sys.executable, "-c", COMMANDS, end], (ROOT, baseline)) for _ in range(3)]
    now, before = (median(times) for times in zip(*rounds, strict=True))
    return Measurement(f"from Enter to the {end}", now, goal, BASELINE, before, limit=1.2)


def idle_day(**config: object) -> float:
    """Return the CPU seconds for a virtual day in which nothing changes."""
    cluster = Cluster.from_config({"start_delays": True, **config})
    cluster.shell(DEPLOY.format(3))
    return best_of(5, lambda: cluster.fork().run("24h"))


def frame_times() -> tuple[float, float]:
    """Return the seconds per frame while 30 Pods are replaced, and on an empty page."""
    with (
        tempfile.TemporaryDirectory() as folder,
        running_lab(Path(folder)) as lab,
        running_browser(Path(folder)) as browser,
    ):
        page = browser.new_page()
        empty = page.evaluate(FRAME_SECONDS)
        lab.write_notebook("picture.ipynb", [CELL])
        lab.open(page, "picture.ipynb")
        lab.run_all(page)
        page.get_by_role("button", name="Play again").click()
        return page.evaluate(FRAME_SECONDS), empty


def main() -> int:
    visited = idle_day(visitors={"url": "http://web"})
    day = Measurement("an idle day with visitors", visited, 2, "one without", idle_day(), limit=2)
    playing, empty = frame_times()
    frame = Measurement("a frame with 30 Pods", playing, 1.25, "an empty page", empty, limit=1.25)
    return report([day, enter_to("output", 1.1), enter_to("picture", 1), frame])


if __name__ == "__main__":
    sys.exit(main())
