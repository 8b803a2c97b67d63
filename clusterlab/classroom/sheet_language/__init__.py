"""The cue sheet language. Its entry point is `clusterlab.classroom.sheets`."""
