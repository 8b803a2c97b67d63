"""Schemas of built-in and custom kinds, and strict decoding against them."""
