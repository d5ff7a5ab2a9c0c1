"""Takes the screenshots that the repository stores."""
