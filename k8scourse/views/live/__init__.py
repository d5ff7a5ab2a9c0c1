"""The live picture: a cluster's history becomes scenes with captions, which the browser plays."""
