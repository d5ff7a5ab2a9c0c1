"""An assignment with one item."""

from k8scourse.tasks.assignment_file import Item, LearnerAssignment

ITEM = Item("exercise", "pods/first", "First", points=3, hidden_points=1, content="text")
ASSIGNMENT = LearnerAssignment("Course", "0123456789abcdef", "week-1", "2026-01-01T00:00:00+00:00", "Zoé", (), (ITEM,))
