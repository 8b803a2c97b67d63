"""Why?: tells the story of a failure in a few steps, from the causes in the ledger."""
