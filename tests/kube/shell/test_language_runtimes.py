"""Where node and python look for what a script imports."""

import pytest

from k8scourse import Cluster

NODE = "nodejs24", "src/main.js"
PYTHON = "python3", "src/main.py"


@pytest.mark.parametrize(
    ("runtime", "script", "source", "library", "error"),
    [
        (*NODE, "require('./prices')", "src/prices.js", ""),
        (*NODE, "require('./prices')", "src/prices/index.js", ""),
        (*NODE, "require('./prices')", "prices.js", "Cannot find module './prices'"),
        (*NODE, "// require('./prices')", "prices.js", ""),
        (*NODE, "require('prices')", "node_modules/prices/index.js", ""),
        (*NODE, "require('prices')", "src/prices.js", "Cannot find module 'prices'"),
        (*NODE, "require('@shop/prices')", "node_modules/@shop/cart/index.js", "Cannot find module '@shop/prices'"),
        (*PYTHON, "import prices", "src/prices.py", ""),
        (*PYTHON, "import prices", "prices.py", "No module named 'prices'"),
    ],
)
def test_an_import_is_resolved_from_the_script_and_not_the_working_directory(runtime, script, source, library, error):
    cluster = Cluster(nodes=1)
    dockerfile = f'FROM gcr.io/distroless/{runtime}-debian13\nWORKDIR /app\nCOPY . .\nCMD ["{script}"]'
    assert cluster.build(dockerfile, {script: source, library: ""}).error is None
    cluster.kubectl("run web --image=app:1 --restart=Never")
    cluster.run("10s")
    assert cluster.kubectl("get pod web -o jsonpath={.status.phase}").stdout == ("Failed" if error else "Running")
    assert error in cluster.kubectl("logs web").stdout
