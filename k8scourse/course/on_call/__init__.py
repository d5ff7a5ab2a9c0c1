"""The page On call: which incident or prediction a learner gets next, and when."""
