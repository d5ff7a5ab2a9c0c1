"""Moodle's grading worksheet."""

HEADER = (
    '"Identifier","Full name","ID number","Email address","Status","Grade","Maximum grade","Grade can be changed",'
    '"Last modified (submission)","Last modified (grade)","Feedback comments"\n'
)
