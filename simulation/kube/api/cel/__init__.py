"""CEL with a cost limit.

The interpreter is native code and can't be interrupted, so every expression is parsed here first and
its cost is estimated from the sizes of its inputs. Use `programs`; never call the library directly.
"""
