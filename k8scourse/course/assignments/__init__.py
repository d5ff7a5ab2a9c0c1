"""The assignments that a learner has received, and their notebooks."""
