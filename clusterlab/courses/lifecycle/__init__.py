"""Creating, copying and deleting courses."""
