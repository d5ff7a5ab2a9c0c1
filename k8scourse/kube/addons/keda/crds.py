"""The keda.sh/v1alpha1 API: ScaledObject, ScaledJob, TriggerAuthentication and ClusterTriggerAuthentication."""

from functools import cache

from k8scourse.kube.addons.crd import (
    AGE,
    QUANTITY,
    array,
    boolean,
    cel_rule,
    column,
    definition,
    describe,
    embedded,
    integer,
    mapping,
    string,
    strings,
    struct,
)
from k8scourse.kube.machinery.objects import Object

_VERSION = "v1alpha1"
_POLLING_INTERVAL = integer("Seconds between checks of the triggers. Default: 30.", minimum=1)
_ENV_SOURCE = string("The container whose environment variables triggers can read. Default: the first.")


@cache
def definitions() -> tuple[Object, ...]:
    """Return the addon's CustomResourceDefinitions. Callers must not modify them."""
    authentication = _authentication()
    target = [
        column("ScaleTargetKind", ".status.scaleTargetKind"),
        column("ScaleTargetName", ".spec.scaleTargetRef.name"),
    ]
    return (
        definition(
            "clustertriggerauthentications.keda.sh",
            _VERSION,
            "ClusterTriggerAuthentication",
            describe(authentication, "Supplies credentials to triggers in any namespace."),
            short_names=["cta", "clustertriggerauth"],
            columns=_authentication_columns(column("FilePath", ".spec.filePath")),
            scope="Cluster",
        ),
        definition(
            "scaledjobs.keda.sh",
            _VERSION,
            "ScaledJob",
            _scaled_job(),
            short_names=["sj"],
            columns=_scaling_columns("Ready", "Active", "Paused"),
        ),
        definition(
            "scaledobjects.keda.sh",
            _VERSION,
            "ScaledObject",
            _scaled_object(),
            short_names=["so"],
            columns=[*target, *_scaling_columns("Ready", "Active", "Fallback", "Paused")],
        ),
        definition(
            "triggerauthentications.keda.sh",
            _VERSION,
            "TriggerAuthentication",
            describe(authentication, "Supplies credentials to triggers in its own namespace."),
            short_names=["ta", "triggerauth"],
            columns=_authentication_columns(),
        ),
    )


def _scaling_columns(*conditions: str) -> list[Object]:
    return [
        column("Min", ".spec.minReplicaCount", "integer"),
        column("Max", ".spec.maxReplicaCount", "integer"),
        *(column(name, f'.status.conditions[?(@.type=="{name}")].status') for name in conditions),
        column("Triggers", ".status.triggersTypes"),
        column("Authentications", ".status.authenticationsTypes"),
        AGE,
    ]


def _authentication_columns(*extra: Object) -> list[Object]:
    return [
        column("PodIdentity", ".spec.podIdentity.provider"),
        column("Secret", ".spec.secretTargetRef[*].name"),
        column("Env", ".spec.env[*].name"),
        *extra,
        column("VaultAddress", ".spec.hashiCorpVault.address"),
        column("ScaledObjects", ".status.scaledobjects", wide=True),
        column("ScaledJobs", ".status.scaledjobs", wide=True),
    ]


def _record(*required: str, **optional: Object) -> Object:
    """Return the schema of an object whose required fields are all strings."""
    return struct("", required, **strings(*required), **optional)


def _triggers(**extra: Object) -> Object:
    reference = _record("name", kind=string(enum=["TriggerAuthentication", "ClusterTriggerAuthentication"]))
    trigger = struct(
        "",
        ["type", "metadata"],
        type=string("The scaler, such as cron, prometheus or rabbitmq.", minLength=1),
        name=string("Identifies the trigger, for example in a formula."),
        metadata=mapping(string(), "The scaler's parameters. Numbers must be quoted."),
        authenticationRef=describe(reference, "The object that supplies the scaler's credentials."),
        useCachedMetrics=boolean("Reuse the last polled value when the HPA requests the metric."),
        **extra,
    )
    return array(trigger, "The event sources that drive scaling.", minItems=1)


def _status(**extra: Object) -> Object:
    return struct(
        "Reported by the KEDA operator.",
        conditions=array(_record("type", "status", **strings("reason", "message"))),
        lastActiveTime=string("When a trigger was last active.", format="date-time"),
        externalMetricNames=array(string()),
        triggersActivity=mapping(struct(isActive=boolean())),
        **strings("triggersTypes", "authenticationsTypes"),
        **extra,
    )


def _scaled_object() -> Object:
    behaviors = ["static", "currentReplicas", "currentReplicasIfHigher", "currentReplicasIfLower", "scalingModifiers"]
    spec = struct(
        "The workload, its replica limits and its triggers.",
        ["scaleTargetRef", "triggers"],
        scaleTargetRef=struct(
            "The workload to scale, in the same namespace.",
            ["name"],
            apiVersion=string("Default: apps/v1."),
            kind=string("Default: Deployment."),
            name=string(minLength=1),
            envSourceContainerName=_ENV_SOURCE,
        ),
        triggers=_triggers(metricType=string("The HPA target type: AverageValue, Value or Utilization.")),
        minReplicaCount=integer("The lower replica limit. Default: 0.", minimum=0),
        maxReplicaCount=integer("The upper replica limit. Default: 100.", minimum=1),
        idleReplicaCount=integer("Replicas while no trigger is active. Must be below minReplicaCount.", minimum=0),
        pollingInterval=_POLLING_INTERVAL,
        cooldownPeriod=integer("Seconds without an active trigger before scaling to zero. Default: 300.", minimum=0),
        initialCooldownPeriod=integer("Seconds after creation before scaling to zero is allowed.", minimum=0),
        fallback=struct(
            "How to scale while a trigger keeps failing.",
            ["failureThreshold", "replicas"],
            failureThreshold=integer("Consecutive failures to tolerate.", minimum=0),
            replicas=integer("The replica count to fall back to.", minimum=0),
            behavior=string("How the fallback replica count is chosen.", enum=behaviors, default="static"),
        ),
        advanced=_advanced(),
    ) | cel_rule(
        "!has(self.minReplicaCount) || "
        "self.minReplicaCount <= (has(self.maxReplicaCount) ? self.maxReplicaCount : 100)",
        "minReplicaCount must be less than or equal to maxReplicaCount",
    )
    status = _status(
        health=mapping(struct(numberOfFailures=integer(), status=string()), "Consecutive failures per metric."),
        originalReplicaCount=integer("The replica count before KEDA managed the workload."),
        pausedReplicaCount=integer("The replica count while autoscaling is paused."),
        resourceMetricNames=array(string()),
        scaleTargetGVKR=_record("group", "version", "kind", "resource"),
        **strings("hpaName", "scaleTargetKind", "compositeScalerName"),
    )
    return struct("Scales a workload, including to zero, based on event sources.", ["spec"], spec=spec, status=status)


def _advanced() -> Object:
    policies = array(
        embedded("autoscaling/v2.HPAScalingPolicy"), "Limits on the change per period, in Pods or percent."
    )
    rules = struct(
        policies=policies | {"x-kubernetes-list-type": "atomic"},
        selectPolicy=string("Which policy applies: Max, Min or Disabled."),
        stabilizationWindowSeconds=integer("How long earlier recommendations still count.", minimum=0, maximum=3600),
        tolerance=describe(QUANTITY, "The relative deviation from the target that the HPA ignores."),
    )
    return struct(
        "HPA settings, formulas and cleanup.",
        horizontalPodAutoscalerConfig=struct(
            "Settings for the HPA that KEDA creates.",
            name=string("Default: keda-hpa- followed by the ScaledObject's name."),
            behavior=struct("Copied to the HPA's spec.behavior.", scaleUp=rules, scaleDown=rules),
        ),
        restoreToOriginalReplicaCount=boolean("Restore the initial replica count when the ScaledObject is deleted."),
        scalingModifiers=struct(
            "Combines the triggers into one metric.",
            formula=string("An expression over trigger names."),
            target=string("The target value for the formula's result."),
            activationTarget=string("The workload is active while the result exceeds this value."),
            metricType=string("The HPA target type.", enum=["AverageValue", "Value"]),
        ),
    )


def _job_spec() -> Object:
    job = embedded("batch/v1.JobSpec")
    template = job["properties"]["template"]["properties"]
    template["metadata"]["x-kubernetes-preserve-unknown-fields"] = True
    # KEDA embeds an earlier PodSpec, in which workloadRef had not yet been replaced by schedulingGroup.
    pod = template["spec"]["properties"]
    del pod["schedulingGroup"]
    pod["workloadRef"] = _record("name", "podGroup", podGroupReplicaKey=string())
    return describe(job, "The spec of each Job. See `kubectl explain job.spec`.")


def _scaled_job() -> Object:
    rollout = string("immediate deletes existing Jobs; gradual lets them finish.", enum=["gradual", "immediate"])
    spec = struct(
        "The Job template, its limits and its triggers.",
        ["jobTargetRef", "triggers"],
        jobTargetRef=_job_spec(),
        triggers=_triggers(),
        minReplicaCount=integer("Jobs to keep running even without events. Default: 0.", minimum=0),
        maxReplicaCount=integer("The upper limit on Jobs. Default: 100.", minimum=1),
        pollingInterval=_POLLING_INTERVAL,
        envSourceContainerName=_ENV_SOURCE,
        successfulJobsHistoryLimit=integer("Completed Jobs to keep. Default: 100.", minimum=0),
        failedJobsHistoryLimit=integer("Failed Jobs to keep. Default: 100.", minimum=0),
        rollout=struct(
            "What happens to existing Jobs when the ScaledJob changes.",
            strategy=rollout,
            propagationPolicy=string("How deletion cascades to Pods.", enum=["foreground", "background"]),
        ),
        rolloutStrategy=describe(rollout, "The deprecated form of rollout.strategy."),
        scalingStrategy=struct(
            "How the number of new Jobs is calculated.",
            strategy=string("How existing Jobs are counted.", enum=["default", "custom", "accurate", "eager"]),
            customScalingQueueLengthDeduction=integer("A constant that the custom strategy subtracts."),
            customScalingRunningJobPercentage=string("The share of running Jobs that the custom strategy subtracts."),
            multipleScalersCalculation=string("How triggers are combined.", enum=["min", "avg", "sum", "max"]),
            pendingPodConditions=array(string(), "A Job counts as pending until its Pod meets these conditions."),
        ),
    )
    return struct("Creates Jobs to process pending events.", spec=spec, status=_status(Paused=string()))


def _authentication() -> Object:
    key = _record("parameter", "name", "key")
    secret = struct("", ["valueFrom"], valueFrom=struct("", ["secretKeyRef"], secretKeyRef=_record("name", "key")))
    identity = struct(
        "Authenticates with a cloud workload identity.",
        ["provider"],
        provider=string(enum=["azure-workload", "gcp", "aws", "aws-eks", "none"]),
        identityOwner=string(enum=["keda", "workload"]),
        **strings("identityId", "identityTenantId", "identityAuthorityHost", "roleArn", "externalID"),
    )
    spec = struct(
        "The sources of the scaler's parameters.",
        secretTargetRef=array(key, "Parameters read from Secret keys."),
        configMapTargetRef=array(key, "Parameters read from ConfigMap keys."),
        env=array(_record("parameter", "name", containerName=string()), "Parameters read from environment variables."),
        boundServiceAccountToken=array(_record("parameter", "serviceAccountName"), "Parameters set to tokens."),
        filePath=string("A parameter file mounted in the operator."),
        podIdentity=identity,
        oauth2=struct(
            "Authenticates with an OAuth 2.0 access token.",
            ["type", "clientId", "tokenUrl"],
            type=string(enum=["clientCredentials"], default="clientCredentials"),
            clientSecret=secret,
            scopes=array(string()),
            tokenUrlParams=mapping(string()),
            **strings("clientId", "tokenUrl"),
        ),
        **_secret_stores(secret, identity),
    )
    status = struct("The objects that use these credentials.", **strings("scaledobjects", "scaledjobs"))
    return struct("", ["spec"], spec=spec, status=status)


def _secret_stores(secret: Object, identity: Object) -> dict[str, Object]:
    def store(product: str, entry: Object, *required: str, **fields: Object) -> Object:
        return struct(
            f"Parameters read from {product}.", ["secrets", *required], secrets=array(entry, minItems=1), **fields
        )

    pki = struct(**strings("commonName", "altNames", "ipSans", "uriSans", "otherSans", "ttl", "format"))
    return {
        "awsSecretManager": store(
            "AWS Secrets Manager",
            _record("parameter", "name", **strings("secretKey", "versionId", "versionStage")),
            credentials=struct(
                "", ["accessKey", "accessSecretKey"], accessKey=secret, accessSecretKey=secret, accessToken=secret
            ),
            podIdentity=identity,
            region=string(),
        ),
        "azureKeyVault": store(
            "Azure Key Vault",
            _record("parameter", "name", version=string()),
            "vaultUri",
            vaultUri=string(),
            credentials=struct(
                "", ["clientId", "clientSecret", "tenantId"], clientSecret=secret, **strings("clientId", "tenantId")
            ),
            podIdentity=identity,
            cloud=_record("type", **strings("activeDirectoryEndpoint", "keyVaultResourceURL")),
        ),
        "gcpSecretManager": store(
            "Google Cloud Secret Manager",
            _record("parameter", "id", version=string()),
            credentials=struct("", ["clientSecret"], clientSecret=secret),
            podIdentity=identity,
        ),
        "hashiCorpVault": store(
            "HashiCorp Vault",
            _record("parameter", "path", "key", type=string(enum=["", "secretV2", "secret", "pki"]), pkiData=pki),
            "address",
            "authentication",
            authentication=string(enum=["token", "kubernetes"]),
            credential=struct(**strings("token", "serviceAccount", "serviceAccountName")),
            **strings("address", "mount", "namespace", "role"),
        ),
    }
