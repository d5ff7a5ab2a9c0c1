"""An open lesson: its cluster, the cells that have run on it, and the learner's answers to its questions."""
