"""The finale of the project: four drills, each on its own fork of the learner's shop.

Lessons and task files call them incidents. In the code, that word is kept for `tasks/incidents/`.
"""
