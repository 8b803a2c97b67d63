"""The cue sheet language. Its entry point is `clusterlab.content.sheets.loader`."""
