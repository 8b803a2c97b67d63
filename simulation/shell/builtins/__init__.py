"""Commands that run inside the interpreter: the shell's builtins, plus utilities such as find and xargs."""
