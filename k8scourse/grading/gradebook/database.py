"""Gradebook database connections, write locking and schema migration."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from sqlalchemy import Connection, Inspector, create_engine, event, inspect, text
from sqlalchemy.engine import Engine
from sqlalchemy.exc import ArgumentError, NoSuchModuleError, SQLAlchemyError

from k8scourse.errors import K8sCourseError
from k8scourse.grading.gradebook.tables import METADATA

LATEST_REVISION = "0008"
"""The latest migration revision."""

_SIGNATURE = {"grades": {"learner", "exercise", "fingerprint"}, "tries": {"answer", "late"}}
"""Tables and columns that every version of the gradebook has."""

_LOCK = 7_829_105
"""Arbitrary unique key of the PostgreSQL advisory lock that serializes writers."""

_LOCK_TIMEOUT_MS = 60_000
"""Lock timeout, in milliseconds."""


class GradebookError(K8sCourseError):
    """A gradebook operation failed. The message is a single line."""


def open_database(url: str) -> Engine:
    """Open and migrate the database at *url*, such as sqlite:///grades.db. Raises GradebookError."""
    engine = _plain_engine(url)
    try:
        with write_transaction(engine) as connection:
            _migrate(connection)
    except BaseException:
        engine.dispose()
        raise
    return engine


def _plain_engine(url: str) -> Engine:
    """Create an engine for *url* without running migrations. Raises GradebookError."""
    try:
        engine = create_engine(url)
    except (NoSuchModuleError, ModuleNotFoundError) as error:
        raise GradebookError(f"gradebook: {_first_line(error)}") from error
    except (ArgumentError, ValueError) as error:
        expected = "expected a URL such as sqlite:///grades.db"
        raise GradebookError(f"gradebook: {url!a} is not a database URL; {expected}") from error
    if engine.dialect.name == "sqlite":
        _make_sqlite_wait(engine)
    return engine


def _make_sqlite_wait(engine: Engine) -> None:
    """Take the write lock when a transaction begins, because concurrent upgrades from a read lock fail.

    See "Serializable isolation / Savepoints / Transactional DDL" in SQLAlchemy's SQLite documentation.
    """

    def connected(connection: Any, _: Any) -> None:
        connection.isolation_level = None
        connection.execute(f"PRAGMA busy_timeout = {_LOCK_TIMEOUT_MS}")

    def begun(connection: Connection) -> None:
        connection.exec_driver_sql("BEGIN IMMEDIATE")

    event.listen(engine, "connect", connected)
    event.listen(engine, "begin", begun)


@contextmanager
def write_transaction(engine: Engine, *, dry_run: bool = False) -> Iterator[Connection]:
    """Open an exclusive write transaction that rolls back on error and in a dry run. Raises GradebookError."""
    with _translate_errors(engine), engine.begin() as connection:
        if connection.dialect.name == "postgresql":
            connection.execute(text(f"SET LOCAL lock_timeout = {_LOCK_TIMEOUT_MS}"))
            connection.execute(text("SELECT pg_advisory_xact_lock(:number)"), {"number": _LOCK})
        yield connection
        if dry_run:
            connection.rollback()


@contextmanager
def _translate_errors(engine: Engine) -> Iterator[None]:
    """Convert database and driver errors to GradebookError."""
    try:
        yield
    except (SQLAlchemyError, ModuleNotFoundError) as error:
        message = f"gradebook: {engine.url}: {_first_line(error)}"
        if getattr(getattr(error, "orig", None), "sqlite_errorname", "") in ("SQLITE_CORRUPT", "SQLITE_NOTADB"):
            message += "; restore the file from a backup, or move it away to start a new one"
        raise GradebookError(message) from error


def _first_line(error: Exception) -> str:
    origin = getattr(error, "orig", None) or error
    return str(origin).strip().partition("\n")[0]


def _is_gradebook(inspector: Inspector) -> bool:
    """Check the schema, because other applications also have an Alembic version or a table named `grades`."""
    return all(
        inspector.has_table(table) and columns <= {column["name"] for column in inspector.get_columns(table)}
        for table, columns in _SIGNATURE.items()
    )


def _migrate(connection: Connection) -> None:
    """Create or upgrade the schema, importing Alembic only if a migration is needed."""
    inspector = inspect(connection)
    tables = set(inspector.get_table_names())
    # Extensions add views to otherwise empty PostgreSQL databases.
    in_use = tables or (connection.dialect.name == "sqlite" and inspector.get_view_names())
    if in_use and not _is_gradebook(inspector):
        raise GradebookError(
            f"gradebook: {connection.engine.url} is not a k8scourse gradebook; name a new or empty database instead"
        )
    known = connection.scalar(text("SELECT version_num FROM alembic_version")) if "alembic_version" in tables else None
    if known == LATEST_REVISION:
        return
    if known is not None and known > LATEST_REVISION:
        raise GradebookError(
            f"gradebook: written by a newer k8scourse (schema {known}; this version supports {LATEST_REVISION})"
        )
    if known is None:
        METADATA.create_all(connection)
        connection.execute(text("CREATE TABLE alembic_version (version_num VARCHAR(32) PRIMARY KEY)"))
        connection.execute(text("INSERT INTO alembic_version VALUES (:revision)"), {"revision": LATEST_REVISION})
        return
    from alembic import command
    from alembic.config import Config

    config = Config()
    config.set_main_option("script_location", "k8scourse.grading.gradebook:migrations")
    config.attributes["connection"] = connection
    command.upgrade(config, "head")
