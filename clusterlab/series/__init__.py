"""The week and the jobs: two series of exercises that carry a learner's shop.yaml from one step to the next."""
