"""kubectl's command-line parsing: verbs, flags, resources, selectors, help and usage errors."""
