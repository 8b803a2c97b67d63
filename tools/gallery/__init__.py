"""The development gallery: every component and lesson screen, drawn without a lab host."""
