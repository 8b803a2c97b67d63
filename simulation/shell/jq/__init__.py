"""jq: JSON filters. Every value that passes through is charged to the work budget."""
