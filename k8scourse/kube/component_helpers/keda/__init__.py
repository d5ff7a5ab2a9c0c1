"""The scalers of KEDA and their parameters, which the addon validates and kubectl adds notes about."""
