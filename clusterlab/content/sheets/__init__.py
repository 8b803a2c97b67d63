"""Cue sheets: the scripts that instructors teach a class from."""
