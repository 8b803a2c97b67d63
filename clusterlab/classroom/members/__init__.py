"""The learners in a class: joining, returning, presence and removal."""
