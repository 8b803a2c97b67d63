"""Helpers for testing pages: page objects, browsers and the site that they visit."""
