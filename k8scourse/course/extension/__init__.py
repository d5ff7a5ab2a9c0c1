"""The kernel's side of the JupyterLab extension in js/src/labextension."""
