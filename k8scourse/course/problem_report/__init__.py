"""The file that Report a problem saves: its format, what goes into it, and its replay."""
