"""Which host owns a lab, and what happens when that host gets stuck or dies."""
