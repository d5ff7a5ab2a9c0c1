"""Adds the submission time of a final grade, and the reusable comments of a decision."""

import sqlalchemy as sa
from alembic import op

revision = "0003"
down_revision = "0002"


def upgrade() -> None:
    """Add the columns."""
    op.add_column("marks", sa.Column("submitted", sa.String(32), nullable=False, server_default=""))
    op.add_column("decisions", sa.Column("deductions", sa.Text, nullable=False, server_default="{}"))
