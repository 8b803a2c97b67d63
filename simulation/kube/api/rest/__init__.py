"""REST interface: URL paths, discovery, selectors and Status responses."""
