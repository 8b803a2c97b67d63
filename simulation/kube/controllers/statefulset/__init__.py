"""StatefulSet controller, with its pod ordering and claim rules."""
