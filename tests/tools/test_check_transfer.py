import nbformat
from nbformat.v4 import new_code_cell, new_notebook

from tools.parity.transfer import compare_shells


def test_a_command_that_only_the_built_in_shell_knows_is_reported(tmp_path):
    sources = [
        "from k8scourse import Cluster\ncluster = Cluster.from_config({'nodes': 1})",
        "%%manifest app/name.txt\nweb",
        "%%shell\nNAME=$(cat app/name.txt); sleep 3600",
        "%%shell\necho $NAME | grep web",
        "%%shell\nk get nodes",
    ]
    nbformat.write(new_notebook(cells=[new_code_cell(source) for source in sources]), tmp_path / "chapter.ipynb")
    assert list(compare_shells(tmp_path / "chapter.ipynb")) == ["identical", "identical", "FAILED"]
