"""Builds the bundle, the package's data, the static site and the documentation."""
