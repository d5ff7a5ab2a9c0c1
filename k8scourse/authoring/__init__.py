"""Tools for task authors: validation, mutation testing and notebook generation.

Every night, `test_course_drafts.py` drafts an exercise from each built-in solution, and grades that task's other
answers with it. `draft_disagreements.yaml` beside it says what a draft cannot know.
"""
