"""The actions that instructors and learners send over a class's WebSocket."""
