"""Views of manifests."""
