"""Names the table of goals after them."""

from alembic import op

revision = "0002"
down_revision = "0001"


def upgrade() -> None:
    """Rename the table."""
    op.rename_table("checks", "goals")
