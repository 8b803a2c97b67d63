"""Limits on the descriptions and settings of apps that the lab doesn't know."""

ADDRESS_CHARACTERS_MAX = 1000
"""The longest setting that is searched for addresses. Longer ones are certificates or whole files."""

DESCRIBED_ITEMS_MAX = 20
"""The ports or the dependencies of an unknown app. Each dependency is a call that the traffic solver follows."""

DESCRIBED_STARTUP_MAX = 30 * 60_000
"""The longest startup time in an app's description, in milliseconds. The chaos test waits no longer."""

DESCRIBED_RPS_MAX = 1_000_000
"""The most requests per core in an app's description. No real server gets close."""

DOUBTED_APPS_MAX = 30
"""The unknown apps whose settings are checked for a frame, or along one chain of calls."""

DOUBTED_ENDPOINTS_MAX = 10
"""The endpoints of a dependency that are checked, so that the cost doesn't grow with its pods."""
