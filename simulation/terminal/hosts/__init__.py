"""The computers that a shell can run on: the learner's workstation, containers and nodes."""
