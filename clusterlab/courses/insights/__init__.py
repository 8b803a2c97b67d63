"""What a class got wrong in its tasks and challenges, grouped by cause."""
