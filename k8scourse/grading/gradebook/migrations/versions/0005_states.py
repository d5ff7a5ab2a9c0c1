"""Adds the uploads and the state of a grade, and drops the results, which grades.jsonl also has."""

import sqlalchemy as sa
from alembic import op

revision = "0005"
down_revision = "0004"


def upgrade() -> None:
    """Change the tables."""
    op.add_column("marks", sa.Column("absence", sa.String(32), nullable=False, server_default=""))
    op.add_column("tries", sa.Column("upload", sa.String(64), nullable=False, server_default=""))
    keys = (sa.Column(name, sa.String(255), primary_key=True) for name in ("learner", "assignment"))
    op.create_table("uploads", *keys, sa.Column("content", sa.Text, nullable=False))
    op.drop_table("goals")
    with op.batch_alter_table("grades") as grades:
        for name in ("version", "variant", "simulator", "earned", "reason", "remark", "notebook", "result"):
            grades.drop_column(name)
