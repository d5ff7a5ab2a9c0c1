"""The gradebook schema as of the latest migration."""

from sqlalchemy import Boolean, Column, Float, ForeignKey, Index, Integer, MetaData, String, Table, Text, false

_ID = 255
_TIME = 32

METADATA = MetaData()

LEARNERS = Table(
    "learners",
    METADATA,
    Column("id", String(_ID), primary_key=True),
    Column("name", Text, nullable=False),
    Column("email", Text, nullable=False),
)
EXERCISES = Table(
    "exercises",
    METADATA,
    Column("id", String(_ID), primary_key=True),
    Column("title", Text, nullable=False),
    Column("version", String(64), nullable=False),
    Column("points", Integer, nullable=False),
)
GRADES = Table(
    "grades",
    METADATA,
    Column("learner", String(_ID), ForeignKey("learners.id"), primary_key=True),
    Column("exercise", String(_ID), ForeignKey("exercises.id"), primary_key=True),
    Column("status", String(32), nullable=False),
    Column("points", Integer, nullable=False),
    Column("fingerprint", String(64), nullable=False, server_default=""),
)
"""The latest answer, which is the one that an override is about."""

UPLOADS = Table(
    "uploads",
    METADATA,
    Column("learner", String(_ID), primary_key=True),
    Column("assignment", String(_ID), primary_key=True),
    Column("content", Text, nullable=False),
)
"""Each learner's uploads by ID, as JSON."""

ATTEMPTS = Table(
    "tries",
    METADATA,
    Column("learner", String(_ID), ForeignKey("learners.id"), primary_key=True),
    Column("exercise", String(_ID), ForeignKey("exercises.id"), primary_key=True),
    Column("answer", String(64), primary_key=True),
    Column("number", Integer, nullable=False),
    Column("at", String(_TIME), nullable=False),
    Column("late", Boolean),
    Column("version", String(64), nullable=False),
    Column("status", String(32), nullable=False),
    Column("earned", Float),
    Column("points", Integer, nullable=False),
    Column("fingerprint", String(64), nullable=False, server_default=""),
    Column("upload", String(64), nullable=False, server_default=""),
    Column("result", Text),
)
"""All graded attempts, keyed by digest. An attempt is an answer in an upload, and has its time.

One with a doubtful repair has its `result` as JSON. That has the answer, so that it can be graded again after a
ruling when the upload is gone.
"""

EARLIER_SCORES = Table(
    "earlier_scores",
    METADATA,
    Column("learner", String(_ID), primary_key=True),
    Column("exercise", String(_ID), primary_key=True),
    Column("fingerprint", String(64), primary_key=True),
    Column("version", String(64), primary_key=True),
    Column("earned", Integer, nullable=False),
)
"""The raw scores that a gradebook had when migration 0006 ran. Nothing else writes them."""

ANSWER_KEYS = Table(
    "answer_keys",
    METADATA,
    Column("learner", String(_ID), primary_key=True),
    Column("exercise", String(_ID), primary_key=True),
    Column("at", String(_TIME), nullable=False),
    Column("answers", Text, nullable=False),
)
"""When the answers came out, and the attempts that were known then. See `answer_keys.py`."""

DECISIONS = Table(
    "decisions",
    METADATA,
    Column("learner", String(_ID), ForeignKey("learners.id"), primary_key=True),
    Column("exercise", String(_ID), ForeignKey("exercises.id"), primary_key=True),
    Column("earned", Float),
    Column("comment", Text, nullable=False),
    Column("fingerprint", String(64), nullable=False, server_default=""),
    Column("withdrawn", Text, nullable=False, server_default=""),
    Column("extra_credit", Boolean, nullable=False, server_default=false()),
    Column("deductions", Text, nullable=False, server_default="{}"),
    Column("out_of", Integer),
)
"""The content of the overrides file, from which the file is restored and its edits are detected."""

RELEASES = Table("releases", METADATA, Column("exercise", String(_ID), ForeignKey("exercises.id"), primary_key=True))
"""Exercises whose feedback learners may see."""

MARKS = Table(
    "marks",
    METADATA,
    Column("learner", String(_ID), ForeignKey("learners.id"), primary_key=True),
    Column("exercise", String(_ID), ForeignKey("exercises.id"), primary_key=True),
    Column("earned", Float),
    Column("points", Integer, nullable=False),
    Column("notes", Text, nullable=False),
    Column("comment", Text, nullable=False),
    Column("counts", Boolean, nullable=False),
    Column("released", Boolean, nullable=False),
    Column("attention", Text, nullable=False, server_default=""),
    Column("extra_credit", Boolean, nullable=False, server_default=false()),
    Column("submitted", String(_TIME), nullable=False, server_default=""),
    Column("rules", String(64), nullable=False, server_default=""),
    Column("absence", String(32), nullable=False, server_default=""),
)
"""Final grades after applying rules and overrides."""

CHANGES = Table(
    "changes",
    METADATA,
    Column("number", Integer, primary_key=True),
    Column("at", String(_TIME), nullable=False),
    Column("who", String(_ID), nullable=False),
    Column("why", Text, nullable=False),
    Column("what", String(32), nullable=False),
    Column("learner", String(_ID), nullable=False),
    Column("exercise", String(_ID), nullable=False),
    Column("before", Text, nullable=False),
    Column("after", Text, nullable=False),
    Index("changes_of_a_learner", "learner", "exercise"),
)
"""Append-only change history."""
