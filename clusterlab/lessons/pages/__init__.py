"""The data that the home, lesson and review pages show."""
