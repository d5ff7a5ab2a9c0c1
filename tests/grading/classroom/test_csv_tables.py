"""Parsing of CSV files from spreadsheets and LMS exports."""

import pytest

from k8scourse.grading.classroom.csv_tables import UnreadableTableError, format_csv, read_table
from k8scourse.grading.classroom.roster import InvalidRosterError, read_roster

ROWS = 'learner;name;extension\r\nada;"Lovelace; Ada";3d\r\nzoe;Zoë Müller;\r\n'


@pytest.mark.parametrize(
    "data",
    [
        ROWS.encode(),
        b"\xef\xbb\xbf" + ROWS.encode(),
        ROWS.encode("utf-16"),
        ROWS.encode("cp1252"),
        ROWS.encode("cp1250"),
        ("Class list\r\n" + ROWS).replace("\n", "").encode(),
        ROWS.replace(";", "\t").replace("\t Ada", "; Ada").encode("utf-16"),
        b"sep=;\r\n" + ROWS.encode(),
        b'\r\n"sep=;"\r\n'.lstrip() + ROWS.replace("ada;", '="ada";').encode(),
        ROWS.replace("\r\n", "\r\n;;\r\n").encode(),
    ],
)
def test_a_roster_is_the_same_however_a_spreadsheet_saved_it(tmp_path, data: bytes) -> None:
    path = tmp_path / "class.csv"
    path.write_bytes(data)
    found = [(learner.id, learner.name, dict(learner.more)) for learner in read_roster(path)]
    assert found == [("ada", "Lovelace; Ada", {"extension": "3d"}), ("zoe", "Zoë Müller", {})]


def test_a_table_in_a_legacy_encoding_says_that_it_was_guessed(tmp_path) -> None:
    (tmp_path / "t.csv").write_bytes(ROWS.encode("cp1252"))
    table = read_table(tmp_path / "t.csv")
    assert (table.rows[-1].cell(1), table.guessed) == ("Zoë Müller", True)


@pytest.mark.parametrize(
    ("name", "encoding"),
    [("Peña", "cp1252"), ("Jiří", "cp1250"), ("Ayşe", "cp1254"), ("Иван", "cp1251"), ("José", "mac_roman")],
)
def test_letters_that_depend_on_the_code_page_are_not_guessed(tmp_path, name: str, encoding: str) -> None:
    path = tmp_path / "class.csv"
    path.write_text(f"learner,name\nada,{name}\n", encoding)
    with pytest.raises(InvalidRosterError, match=r"class\.csv:2: .* may be decoded incorrectly: .* as CSV UTF-8"):
        read_roster(path)


@pytest.mark.parametrize("data", [b"PK\x03\x04\x14\x00\xb5", ROWS.encode("utf-16-le")])
def test_a_workbook_or_unmarked_utf16_is_refused_with_the_remedy(tmp_path, data: bytes) -> None:
    path = tmp_path / "class.csv"
    path.write_bytes(data)
    with pytest.raises(InvalidRosterError, match="save it as CSV UTF-8"):
        read_roster(path)


def test_a_cell_may_have_lines_and_the_next_row_keeps_its_number(tmp_path) -> None:
    path = tmp_path / "t.csv"
    path.write_text('a,b\n"1\n2",x\u2028y\n3,4\n', "utf-8")
    table = read_table(path)
    assert [(row.line, row.cells) for row in table.rows] == [(3, ("1\n2", "x\u2028y")), (4, ("3", "4"))]
    assert (table.column("B"), table.column("c"), table.rows[0].cell(7)) == (1, -1, "")


def test_an_empty_file_is_no_table(tmp_path) -> None:
    (tmp_path / "t.csv").write_text("\n;;\n", "utf-8")
    with pytest.raises(UnreadableTableError, match="is empty"):
        read_table(tmp_path / "t.csv")


def test_what_is_written_is_read_again(tmp_path) -> None:
    rows = [["a", "b"], ['x"y', "1\n2"], ["; ,", "ü"]]
    (tmp_path / "t.csv").write_text(format_csv(rows), "utf-8", newline="")
    table = read_table(tmp_path / "t.csv")
    assert [list(table.header), *(list(row.cells) for row in table.rows)] == rows
