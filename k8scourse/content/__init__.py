"""The course's content: finds and reads chapters, lessons and tasks, both the built-in ones and a teacher's."""
