"""Each row of the finale's report comes from the right drills."""

from k8scourse.checking.finale.drill import Drill
from k8scourse.cluster.config import VisitorsConfig
from k8scourse.course.project.finale_report import figures
from k8scourse.scenario.failure_reasons import failure_reason
from tests.support.checking.answers import started


def test_a_missing_shop_loses_every_request_and_order():
    drills = {title: Drill(started()) for title in ("Sale", "Node failure", "Releases", "Intruder")}
    drills["Sale"].orders = 3
    drills["Node failure"].orders = 2
    for seconds, drill in enumerate(drills.values(), 1):
        drill.run(seconds)
    drills["Sale"].problems.append(failure_reason("sale_slow"))
    drills["Node failure"].problems.append(failure_reason("down_with_pods"))
    drills["Intruder"].reached.append("redis")
    assert figures(drills) == {
        "Requests answered": ("0.0%", False),
        "Failed requests, node failure": (str(2 * VisitorsConfig.rate), True),
        "Failed requests, releases": (str(3 * VisitorsConfig.rate), False),
        "Orders lost": ("5 of 5", True),
        "Pictures lost": ("0", False),
        "Average wait in the sale": ("1 s", True),
        "Pod hours in the sale": ("0.0", False),
        "The intruder reached": ("redis", True),
    }
