"""Docker subcommands."""
