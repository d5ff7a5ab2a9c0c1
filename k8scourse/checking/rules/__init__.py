"""What an answer must not do besides meeting its goals. `table` lists the rules."""
