"""The `app` and `namespace` tables, which the Apps view draws."""
