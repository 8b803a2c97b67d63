"""A class's mirror: what happens in the shared lab's terminal and editor, with Secrets masked."""
