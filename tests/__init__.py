"""As a package, this makes pytest put the repository on the import path, and not this folder."""
