"""Select, insert and upsert helpers that work with any SQLAlchemy dialect."""

from collections.abc import Sequence
from operator import itemgetter
from typing import Any

from sqlalchemy import Connection, Table, and_, bindparam

Row = dict[str, Any]


def upsert(connection: Connection, table: Table, rows: Sequence[Row], existing: Sequence[Row]) -> None:
    """Insert or update *rows* in *table*. No rows are deleted.

    The caller passes the existing rows that may have the same keys, selected in the same transaction.
    """
    keys = [column.name for column in table.primary_key]
    key_of = itemgetter(*keys)
    known = {key_of(row): row for row in existing}
    added = [row for row in rows if key_of(row) not in known]
    changed = [row for row in rows if not row.items() <= known.get(key_of(row), row).items()]
    if changed:
        found = and_(*(table.c[key] == bindparam(f"key_{key}") for key in keys))
        values = {name: bindparam(f"to_{name}") for name in changed[0] if name not in keys}
        named = [
            {**{f"to_{name}": row[name] for name in values}, **{f"key_{key}": row[key] for key in keys}}
            for row in changed
        ]
        connection.execute(table.update().where(found).values(values), named)
    insert(connection, table, added)


def select(connection: Connection, table: Table, first: Sequence[str]) -> list[Row]:
    """Return the rows whose first primary key column is in *first*, ordered by primary key."""
    column = next(iter(table.primary_key))
    query = table.select().where(column.in_(sorted(set(first)))).order_by(*table.primary_key)
    names = table.columns.keys()
    return [dict(zip(names, row, strict=True)) for row in connection.execute(query).all()]


def insert(connection: Connection, table: Table, rows: Sequence[Row]) -> None:
    """Add *rows*."""
    if rows:
        connection.execute(table.insert(), list(rows))
