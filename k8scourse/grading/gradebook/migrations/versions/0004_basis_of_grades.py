"""Adds what a grade rests on: the rules of a final grade, and the maximum when points were entered."""

import sqlalchemy as sa
from alembic import op

revision = "0004"
down_revision = "0003"


def upgrade() -> None:
    """Add the columns."""
    op.add_column("marks", sa.Column("rules", sa.String(64), nullable=False, server_default=""))
    op.add_column("decisions", sa.Column("out_of", sa.Integer))
