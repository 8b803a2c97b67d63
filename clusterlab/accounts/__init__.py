"""Who people are and what they own: visitors with a cookie, and instructors with a password."""
