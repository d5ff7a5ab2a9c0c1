"""The learner's files in a project, which continue from one milestone to the next."""
