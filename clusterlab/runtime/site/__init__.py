"""The processes, folder and locks of a site that runs on one machine."""
