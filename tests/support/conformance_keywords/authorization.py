"""An expectation about the attributes that the authorizer receives."""

from k8scourse.kube.apiserver.request import Request, read_url
from k8scourse.scenario.authorization import Argument
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import (
    FLAG,
    fields,
)


@expectation(
    "request_attributes",
    "",
    fields("method url verb", "api_group resource subresource namespace name", resource_request=FLAG),
)
def request_attributes(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check a request's authorization attributes. Unlisted attributes must be empty."""
    info = Request(argument["method"], *read_url(argument["url"])).info
    found = {
        "resource_request": info.is_resource_request,
        "verb": info.verb,
        "api_group": info.group,
        "resource": info.resource,
        "subresource": info.subresource,
        "namespace": info.namespace,
        "name": info.name,
    }
    expected = {key: argument.get(key, key == "resource_request" or "") for key in found}
    return (
        None
        if found == expected
        else UnmetExpectation(Observed({key: value for key, value in found.items() if value != ""}))
    )
