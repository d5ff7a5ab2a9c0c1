"""What a class found hard: the ways in which the learners' work failed, and an example of each for a slide.

    hand-in --history--> the states at which the learner asked for Check --goals--> evidence --key--> rows

Nothing here changes a grade.
"""
