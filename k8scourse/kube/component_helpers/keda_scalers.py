"""What kubectl needs to know about the simulated KEDA."""

FULLY_VALIDATED = frozenset(
    (
        *("cpu", "memory", "cron", "kubernetes-resource", "kubernetes-workload"),
        *("apache-kafka", "aws-sqs-queue", "kafka", "prometheus", "rabbitmq"),
        *("redis", "redis-cluster", "redis-sentinel"),
        *("redis-streams", "redis-cluster-streams", "redis-sentinel-streams"),
    )
)
"""The scalers for which `addons/keda/scaler_rules.py` also checks combinations of parameters."""
