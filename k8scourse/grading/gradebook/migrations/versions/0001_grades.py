"""The first schema of the gradebook."""

import sqlalchemy as sa
from alembic import op

revision = "0001"
down_revision = None


def _key_columns() -> list[sa.Column]:
    return [
        sa.Column("learner", sa.String(255), sa.ForeignKey("learners.id"), primary_key=True),
        sa.Column("exercise", sa.String(255), sa.ForeignKey("exercises.id"), primary_key=True),
    ]


def upgrade() -> None:
    """Create the initial schema."""
    op.create_table(
        "learners",
        sa.Column("id", sa.String(255), primary_key=True),
        sa.Column("name", sa.Text, nullable=False),
        sa.Column("email", sa.Text, nullable=False),
    )
    op.create_table(
        "exercises",
        sa.Column("id", sa.String(255), primary_key=True),
        sa.Column("title", sa.Text, nullable=False),
        sa.Column("version", sa.String(64), nullable=False),
        sa.Column("points", sa.Integer, nullable=False),
    )
    op.create_table(
        "grades",
        *_key_columns(),
        sa.Column("version", sa.String(64), nullable=False),
        sa.Column("variant", sa.String(255), nullable=False),
        sa.Column("simulator", sa.String(64)),
        sa.Column("status", sa.String(32), nullable=False),
        sa.Column("earned", sa.Integer),
        sa.Column("points", sa.Integer, nullable=False),
        sa.Column("reason", sa.Text, nullable=False),
        sa.Column("remark", sa.Text, nullable=False),
        sa.Column("notebook", sa.Text, nullable=False),
        sa.Column("result", sa.Text),
        sa.Column("fingerprint", sa.String(64), nullable=False, server_default=""),
    )
    op.create_table(
        "checks",
        sa.Column("learner", sa.String(255), primary_key=True),
        sa.Column("exercise", sa.String(255), primary_key=True),
        sa.Column("id", sa.String(255), primary_key=True),
        sa.Column("verdict", sa.String(32), nullable=False),
        sa.Column("earned", sa.Integer, nullable=False),
        sa.Column("points", sa.Integer, nullable=False),
        sa.Column("misconception", sa.Text, nullable=False),
    )
    op.create_table(
        "tries",
        *_key_columns(),
        sa.Column("answer", sa.String(64), primary_key=True),
        sa.Column("number", sa.Integer, nullable=False),
        sa.Column("at", sa.String(32), nullable=False),
        sa.Column("late", sa.Boolean),
        sa.Column("version", sa.String(64), nullable=False),
        sa.Column("status", sa.String(32), nullable=False),
        sa.Column("earned", sa.Integer),
        sa.Column("points", sa.Integer, nullable=False),
        sa.Column("fingerprint", sa.String(64), nullable=False, server_default=""),
    )
    op.create_table(
        "decisions",
        *_key_columns(),
        sa.Column("earned", sa.Float),
        sa.Column("comment", sa.Text, nullable=False),
        sa.Column("fingerprint", sa.String(64), nullable=False, server_default=""),
        sa.Column("withdrawn", sa.Text, nullable=False, server_default=""),
        sa.Column("extra_credit", sa.Boolean, nullable=False, server_default=sa.false()),
    )
    op.create_table("releases", sa.Column("exercise", sa.String(255), sa.ForeignKey("exercises.id"), primary_key=True))
    op.create_table(
        "marks",
        *_key_columns(),
        sa.Column("earned", sa.Float),
        sa.Column("points", sa.Integer, nullable=False),
        sa.Column("notes", sa.Text, nullable=False),
        sa.Column("comment", sa.Text, nullable=False),
        sa.Column("counts", sa.Boolean, nullable=False),
        sa.Column("released", sa.Boolean, nullable=False),
        sa.Column("attention", sa.Text, nullable=False, server_default=""),
        sa.Column("extra_credit", sa.Boolean, nullable=False, server_default=sa.false()),
    )
    op.create_table(
        "changes",
        sa.Column("number", sa.Integer, primary_key=True),
        sa.Column("at", sa.String(32), nullable=False),
        sa.Column("who", sa.String(255), nullable=False),
        sa.Column("why", sa.Text, nullable=False),
        sa.Column("what", sa.String(32), nullable=False),
        sa.Column("learner", sa.String(255), nullable=False),
        sa.Column("exercise", sa.String(255), nullable=False),
        sa.Column("before", sa.Text, nullable=False),
        sa.Column("after", sa.Text, nullable=False),
    )
    op.create_index("changes_of_a_learner", "changes", ["learner", "exercise"])
