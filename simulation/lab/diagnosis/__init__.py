"""Rules that decide a cause once, for both the problem table and the inspector."""
