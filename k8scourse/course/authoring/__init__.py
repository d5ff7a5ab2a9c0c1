"""Tools for task authors: validation, mutation testing and notebook generation."""
