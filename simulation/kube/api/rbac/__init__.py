"""Role-based access control (RBAC)."""
