"""Image catalog: which images exist and how their programs behave."""
