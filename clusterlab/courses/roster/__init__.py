"""A course's students: importing them, enrolling them, signing them in and revoking their access."""
