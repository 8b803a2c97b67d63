"""A learner's run through a lesson: its state machine, its lab and the actions that change it."""
