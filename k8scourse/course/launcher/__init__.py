"""`k8scourse lab`: starts the course's own JupyterLab."""
