"""What a task is: its format, its variants, exams and incidents, and the file in which it is handed out."""
