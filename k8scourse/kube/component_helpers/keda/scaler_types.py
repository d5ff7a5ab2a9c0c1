"""The metric names, target parameters, and activation parameters of the KEDA 2.21 scalers.

All other parameters are in data/scalers.json, which tools/generate/keda.py generates.

Source: kedacore/keda pkg/scalers/*_scaler.go (GetMetricSpecForScaling, GetMetricsAndActivity)
"""

import json
import re
from collections.abc import Mapping, Sequence
from functools import cache
from importlib import resources
from typing import Any, NamedTuple

RESOURCES = ("cpu", "memory")
"""Scalers whose metrics the HPA reads directly. They have no activity or error state."""


class Parameter(NamedTuple):
    """One entry that a scaler reads from its metadata, an authentication or the target's environment."""

    name: str
    type: str
    order: tuple[str, ...]
    """The sources in lookup order: triggerMetadata, authParams, resolvedEnv."""
    default: str = ""
    optional: bool = False
    enum: tuple[str, ...] = ()
    deprecated: str = ""


class ScalerType(NamedTuple):
    """The parts of a scaler definition that affect scaling."""

    names: tuple[str, ...]
    """Metric name templates. The first one whose parameters are all set is used."""
    targets: tuple[str, ...]
    """Candidate target parameters. The first positive one is used."""
    activation: str = ""
    """The activation threshold parameter, or "" if the threshold is always 0."""
    target: str = ""
    """The target to use if no target parameter has a value or default."""
    errors: str = ""
    """The prefix for parameter errors."""
    reading: str = ""
    """An additional prefix for errors found during parsing."""
    parameters: tuple[Parameter, ...] = ()


def _type(names: str, targets: str, activation: str = "", target: str = "") -> ScalerType:
    return ScalerType(tuple(names.split("|")), tuple(targets.split()), activation, target)


_KAFKA = _type("kafka-{topic}|kafka-{consumerGroup}-topics", "lagThreshold", "activationLagThreshold")
_REDIS = _type("redis-{listName}", "listLength", "activationListLength")
_STREAMS = _type("redis-streams-{stream}", "lagCount pendingEntriesCount streamLength", "activationLagCount", "5")
_EXTERNAL = _type("external", "", "", "1")
_SEARCH = ("targetValue", "activationTargetValue")
_TYPES: Mapping[str, ScalerType] = {
    "activemq": _type("activemq-{destinationName}", "targetQueueSize", "activationTargetQueueSize"),
    "apache-kafka": _KAFKA,
    "arangodb": _type("arangodb", "queryValue", "activationQueryValue"),
    "artemis-queue": _type("artemis-{queueName}", "queueLength", "activationQueueLength"),
    "aws-cloudwatch": _type("aws-cloudwatch", "targetMetricValue", "activationTargetMetricValue"),
    "aws-dynamodb": _type("aws-dynamodb-{tableName}", "targetValue", "activationTargetValue"),
    "aws-dynamodb-streams": _type("aws-dynamodb-streams-{tableName}", "shardCount", "activationShardCount"),
    "aws-kinesis-stream": _type("aws-kinesis-{streamName}", "shardCount", "activationShardCount"),
    "aws-sqs-queue": _type("aws-sqs-{queueURL/}", "queueLength", "activationQueueLength"),
    "azure-app-insights": _type("azure-app-insights-{metricId}", "targetValue", "activationTargetValue"),
    "azure-blob": _type("azure-blob-{blobContainerName}", "blobCount", "activationBlobCount"),
    "azure-data-explorer": _type("azure-data-explorer-{databaseName}", "threshold", "activationThreshold"),
    "azure-eventhub": _type(
        "azure-eventhub-{consumerGroup}|azure-eventhub-$Default",
        "unprocessedEventThreshold",
        "activationUnprocessedEventThreshold",
    ),
    "azure-log-analytics": _type("azure-log-analytics-{workspaceId}", "threshold", "activationThreshold"),
    "azure-monitor": _type("azure-monitor-{metricName}", "targetValue", "activationTargetValue"),
    "azure-pipelines": _type(
        "azure-pipelines-{poolID}", "targetPipelinesQueueLength", "activationTargetPipelinesQueueLength"
    ),
    "azure-queue": _type("azure-queue-{queueName}", "queueLength", "activationQueueLength"),
    "azure-servicebus": _type(
        "azure-servicebus-{queueName}|azure-servicebus-{topicName}", "messageCount", "activationMessageCount"
    ),
    "beanstalkd": _type("beanstalkd-{tube}", "value", "activationValue"),
    "cassandra": _type("cassandra-{keyspace}", "targetQueryValue", "activationTargetQueryValue"),
    "clickhouse": _type("clickhouse", "targetQueryValue", "activationTargetQueryValue"),
    "couchdb": _type("coucdb-{dbName}", "queryValue", "activationQueryValue"),
    "cpu": _type("cpu", "value"),
    "cron": _type("cron-{timezone}-{start}-{end}", "", "", "1"),
    "datadog": _type(
        "datadog-{datadogMetricName}|datadog-{hpaMetricName}", "targetValue queryValue", "activationQueryValue"
    ),
    "dynatrace": _type("dynatrace", "threshold", "activationThreshold"),
    "elastic-forecast": _type("elastic-forecast-{jobID}", *_SEARCH),
    "elasticsearch": _type("elasticsearch-{searchTemplateName}|elasticsearch-query", *_SEARCH),
    "etcd": _type("etcd-{watchKey}", "value", "activationValue"),
    "external": _EXTERNAL,
    "external-push": _EXTERNAL,
    "forgejo-runner": _type("forgejo", "", "", "1"),
    "gcp-cloudtasks": _type("gcp-ct-{queueName}", "value", "activationValue"),
    "gcp-pubsub": _type("gcp-ps-{subscriptionName}|gcp-ps-{topicName}", "value", "activationValue"),
    "gcp-spanner": _type("gcp-spanner-{projectId}-{instanceId}-{databaseId}", "targetValue", "activationValue"),
    "gcp-stackdriver": _type("gcp-stackdriver-{projectId}", "targetValue", "activationTargetValue"),
    "gcp-storage": _type("gcp-storage-{bucketName}", "targetObjectCount", "activationTargetObjectCount"),
    "github-runner": _type("github-runner-{owner}", "targetWorkflowQueueLength"),
    "graphite": _type("graphite", "threshold", "activationThreshold"),
    "huawei-cloudeye": _type("huawei-cloudeye-{metricName}", "targetMetricValue", "activationTargetMetricValue"),
    "ibmmq": _type("ibmmq-{queueName}|ibmmq-{queueNames}", "queueDepth", "activationQueueDepth"),
    "influxdb": _type("influxdb-{organizationName}|influxdb-{database}", "thresholdValue", "activationThresholdValue"),
    "kafka": _KAFKA,
    "kubernetes-resource": _type("{resourceKind}-{resourceName}-{key}", "targetValue", "activationTargetValue"),
    "kubernetes-workload": _type("workload-{namespace}", "value", "activationValue"),
    "liiklus": _type("liiklus-{topic}", "lagThreshold", "activationLagThreshold"),
    "loki": _type("loki", "threshold", "activationThreshold"),
    "memory": _type("memory", "value"),
    "metrics-api": _type("metric-api-{valueLocation}", "targetValue", "activationTargetValue"),
    "mongodb": _type("mongodb-{collection}", "queryValue", "activationQueryValue"),
    "mssql": _type("mssql", "targetValue", "activationTargetValue"),
    "mysql": _type("mysql-{dbName}|mysql-", "queryValue", "activationQueryValue"),
    "nats-jetstream": _type("nats-jetstream-{stream}", "lagThreshold", "activationLagThreshold"),
    "new-relic": _type("new-relic", "threshold", "activationThreshold"),
    "nsq": _type("nsq-{topic}-{channel}", "depthThreshold", "activationDepthThreshold"),
    "opensearch": _type("opensearch-{searchTemplateName}|opensearch-query", *_SEARCH),
    "openstack-metric": _type("openstack-metric-{metricID}", "threshold", "activationThreshold"),
    "openstack-swift": _type(
        "openstack-swift-{containerName}-{objectPrefix}|openstack-swift-{containerName}",
        "objectCount",
        "activationObjectCount",
    ),
    "postgresql": _type("postgresql", "targetQueryValue", "activationTargetQueryValue"),
    "predictkube": _type("predictkube-predictkube_metric", "threshold", "activationThreshold"),
    "prometheus": _type("prometheus", "threshold", "activationThreshold"),
    "pulsar": _type("pulsar-{topic}-{subscription}", "msgBacklogThreshold", "activationMsgBacklogThreshold"),
    "rabbitmq": _type("rabbitmq-{queueName}", "value queueLength", "activationValue", "20"),
    "redis": _REDIS,
    "redis-cluster": _REDIS,
    "redis-cluster-streams": _STREAMS,
    "redis-sentinel": _REDIS,
    "redis-sentinel-streams": _STREAMS,
    "redis-streams": _STREAMS,
    "selenium-grid": _type(
        "selenium-grid-{browserName}-{browserVersion}-{platformName}|selenium-grid-{browserName}|selenium-grid",
        "",
        "activationThreshold",
        "1",
    ),
    "solace-direct-messaging": _type(
        "solace-dm-{clientNamePattern}-aggregatedClientTxMsgRateTarget",
        "aggregatedClientTxMsgRateTarget aggregatedClientAverageTxMsgRateTarget aggregatedClientTxByteRateTarget "
        "aggregatedClientAverageTxByteRateTarget",
    ),
    "solace-event-queue": _type(
        "solace-{queueName}-msgcount",
        "messageCountTarget messageSpoolUsageTarget messageReceiveRateTarget",
        "activationMessageCountTarget",
    ),
    "solarwinds": _type("solarwinds", "targetValue", "activationValue"),
    "solr": _type("solr", "targetQueryValue", "activationTargetQueryValue"),
    "splunk": _type("splunk-{savedSearchName}", "targetValue", "activationValue"),
    "splunk-observability": _type("signalfx", "targetValue", "activationTargetValue"),
    "sumologic": _type("sumologic-{queryType}", "threshold", "activationThreshold"),
    "temporal": _type("temporal-{namespace}-{taskQueue}", "targetQueueSize", "activationTargetQueueSize"),
}
_PLACEHOLDER = re.compile(r"\{(\w+)(/?)\}")
_NORMALIZED = str.maketrans(dict.fromkeys("/.:%()", "-"))
_CRON = (" ", ""), ("*", "x"), ("/", "Sl"), ("?", "Qm"), (",", "Cm")
"""The replacements that encode a schedule in a cron metric name (parseCronTimeFormat)."""


@cache
def scaler_types() -> Mapping[str, ScalerType]:
    """Return all scaler definitions with their parameters, keyed by type."""
    text = resources.files("k8scourse.kube.component_helpers.keda").joinpath("data/scalers.json").read_text("utf-8")
    data: Mapping[str, Any] = json.loads(text)
    return {name: _with_generated_data(known, data[name]) for name, known in _TYPES.items()}


def _with_generated_data(known: ScalerType, data: Mapping[str, Any]) -> ScalerType:
    parameters, reading = _parameters(data["parameters"]), data.get("reading", "")
    return known._replace(errors=data["errors"], reading=reading, parameters=parameters)


def _parameters(listed: Sequence[Mapping[str, Any]]) -> tuple[Parameter, ...]:
    return tuple(
        Parameter(
            one["name"],
            one["type"],
            tuple(one["order"]),
            one.get("default", ""),
            one.get("optional", False),
            tuple(one.get("enum", ())),
            one.get("deprecated", ""),
        )
        for one in listed
    )


def metric_name(kind: str, index: int, given: Mapping[str, str]) -> str:
    """Return a trigger's metric name, such as s0-rabbitmq-orders."""
    names = scaler_types()[kind].names
    fitting = (name for name in names if all(given.get(place[0]) for place in _PLACEHOLDER.findall(name)))
    pattern = next(fitting, names[-1])

    def value(place: re.Match[str]) -> str:
        text = given.get(place[1], "")
        if place[2]:
            return text.rpartition("/")[2]
        if kind == "cron" and place[1] != "timezone":
            for old, new in _CRON:
                text = text.replace(old, new)
        return text.lower() if place[1] == "resourceKind" else text

    return f"s{index}-{_PLACEHOLDER.sub(value, pattern).translate(_NORMALIZED)}"
