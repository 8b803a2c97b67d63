"""The `problem` table: what's broken in a lab, where it breaks, and what to change."""
