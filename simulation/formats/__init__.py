"""Parsers and encoders for standard data formats."""
