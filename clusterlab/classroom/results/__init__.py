"""A class's results, for its page and as CSV."""
