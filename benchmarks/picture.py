"""The live picture's frame rate: python -m benchmarks.picture"""

import sys
import tempfile
from pathlib import Path

from benchmarks.measure import Measurement, report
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
    playing, empty = frame_times()
    frame = Measurement("a frame with 30 Pods", playing, "an empty page", empty, limit=1.25)
    return report([frame])


if __name__ == "__main__":
    sys.exit(main())
