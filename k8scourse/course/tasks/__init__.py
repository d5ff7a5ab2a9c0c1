"""Exercise definitions: the data model, the loader and variants."""
