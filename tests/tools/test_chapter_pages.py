import nbformat
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output

from tools.build.chapter_pages import chapter_page


def test_cells_become_pasteable_blocks_and_links_point_to_pages(tmp_path):
    cells = [
        new_markdown_cell("[a](09-etcd.ipynb#7.-Optional:-TLS) [b](../exercises/x/y/y.ipynb) [c](https://etcd.io/#A)"),
        new_code_cell("%%manifest pod.yaml\nkind: Pod"),
        new_code_cell("%%shell\nkubectl get pods", outputs=[new_output("stream", text="\x1b[1mNAME\x1b[0m\n")]),
    ]
    nbformat.write(new_notebook(cells=cells), tmp_path / "chapter.ipynb")
    visible, _, collapsed = chapter_page(tmp_path / "chapter.ipynb").partition("<details")
    assert visible.split("\n\n")[:3] == [
        "[a](09-etcd.md#7-optional-tls) b [c](https://etcd.io/#A)",
        '````yaml title="pod.yaml"\nkind: Pod\n````',
        "````sh\nkubectl get pods\n````",
    ]
    assert "\nNAME\n" in collapsed
