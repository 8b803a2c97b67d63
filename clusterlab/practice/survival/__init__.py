"""Tasks in which an app has to survive a failure, and the stage that plays their tries."""
