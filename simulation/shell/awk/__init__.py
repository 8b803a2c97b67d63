"""awk: patterns, actions, fields, variables, arrays and the common functions."""
