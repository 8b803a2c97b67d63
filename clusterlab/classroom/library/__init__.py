"""An instructor's own cue sheets, manifests and saved demos."""
