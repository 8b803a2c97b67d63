"""The `awk` command: parses options and runs the program."""

from simulation.kernel.messages import message, not_simulated
from simulation.shell.awk.interpreter import FUNCTIONS, Interpreter
from simulation.shell.awk.parser import Parser
from simulation.shell.errors import CommandError
from simulation.shell.words import unescape

USAGE = "usage: awk [-F fs][-v var=value][prog | -f progfile][file ...]"


def awk(words: list[str], text: str) -> tuple[str, int]:
    """Run awk; raise CommandError for anything invalid or unsupported."""
    interpreter = Interpreter()
    words = list(words)
    while words and words[0].startswith("-") and len(words[0]) > 1:
        letter, value = words[0][1], words.pop(0)[2:]
        value = value or (words.pop(0) if words else "")
        if letter == "F":
            interpreter.variables["FS"] = unescape(value)
        elif letter == "v" and "=" in value:
            name, _, assigned_value = value.partition("=")
            interpreter.variables[name] = unescape(assigned_value)
        else:
            raise CommandError(not_simulated(f"awk -{letter}", "awk '{print $1}'"), 2)
    if not words:
        raise CommandError(USAGE, 2)
    program = Parser(words[0], FUNCTIONS).program()
    try:
        return interpreter.run(program, text), interpreter.exit_code
    except OverflowError, ValueError:
        raise CommandError(message("awk-out-of-range"), 2) from None
    except IndexError, TypeError:
        raise CommandError(message("awk-wrong-arguments"), 2) from None
