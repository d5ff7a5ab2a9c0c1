"""The IPython magics that `%load_ext k8scourse` adds."""
