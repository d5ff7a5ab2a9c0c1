"""An HTML table of short, color-coded outcomes."""

from collections.abc import Iterable, Mapping, Sequence

from k8scourse.views.drawing.markup import Html, element, rows_table, view


def verdict_table(
    title: str, columns: Sequence[str], rows: Iterable[Sequence[str]], roles: Mapping[str, str], *more: Html
) -> Html:
    """Render the table followed by *more*. *roles* maps cell text to the style "yes" or "some"; the default is "no".

    Each row has its name in data-row so that the front end can identify a selected cell.
    """
    head = [element("th", name, scope="col") for name in columns]
    body = [
        element(
            "tr",
            element("th", name, scope="row"),
            [element("td", cell, class_=f"k8s-{roles.get(cell, 'no')}") for cell in cells],
            data_row=name,
        )
        for name, *cells in rows
    ]
    table = element("div", rows_table(head, body, caption=title), class_="k8s-scroll", tabindex=0)
    return view("matrix", title, table, *more, style="access")
