"""Sessions: commands that change something or take lab time."""
