"""The sources of credentials that KEDA supports and the simulator does not."""

EXTERNAL_STORES = (
    "hashiCorpVault",
    "azureKeyVault",
    "awsSecretManager",
    "gcpSecretManager",
    "boundServiceAccountToken",
    "filePath",
)
"""Fields in the spec of a TriggerAuthentication."""
