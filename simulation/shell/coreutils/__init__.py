"""File utilities and text filters, such as ls, cp, sort and grep."""
