"""Adds when a run first saw an attempt that has no submission time."""

import sqlalchemy as sa
from alembic import op

revision = "0006"
down_revision = "0005"


def upgrade() -> None:
    """Add the column."""
    op.add_column("tries", sa.Column("seen", sa.String(32), nullable=False, server_default=""))
