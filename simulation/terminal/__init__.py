"""The lab's terminal: connects the shell, kubectl, docker and other programs to the simulated world."""
