"""Puts the reasons that components record into words, and follows their links."""
