"""Live classes: an instructor, learners who join with a code, a shared lab, questions and individual labs."""
