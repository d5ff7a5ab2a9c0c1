"""Adds why a final grade has nothing to grade: it is missing, not due or excused."""

import sqlalchemy as sa
from alembic import op

revision = "0005"
down_revision = "0004"


def upgrade() -> None:
    """Add the column."""
    op.add_column("marks", sa.Column("absence", sa.String(32), nullable=False, server_default=""))
