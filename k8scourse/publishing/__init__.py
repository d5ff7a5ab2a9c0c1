"""Turns a teacher's private course folder into what learners get: a folder, a preview or a static site."""
