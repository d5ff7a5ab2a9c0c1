"""The learner's working folder: finds it, fills it with the course's files, and keeps their progress in it."""
