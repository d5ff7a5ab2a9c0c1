"""The finale of the project: four incidents, each on its own copy of the learner's shop."""
