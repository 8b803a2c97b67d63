"""The options of a node's programs, as far as they are known here."""

from collections.abc import Mapping

from simulation.kernel.messages import phrase
from simulation.kernel.records import Record
from simulation.kubectl.grammar.parse import not_here


class Asked(Record):
    """What a line asks for."""

    options: Mapping[str, str]
    """Values by the long names of options; those that take none have an empty one."""
    words: tuple[str, ...]

    def on(self, name: str) -> bool:
        """Tell whether an option is there."""
        return name in self.options


def asked(program: str, words: list[str], known: Mapping[str, str]) -> Asked:
    """Read a line; raise CommandError about an option that is not known here.

    known: long names by the letters or words that stand for them; "=" behind one says that it takes a value.
    """
    options, plain, rest = dict[str, str](), list[str](), list(words)
    while rest:
        word = rest.pop(0)
        if not word.startswith("-") or word == "-":
            plain.append(word)
            continue
        name, sign, value = word.partition("=")
        letters = [name] if name.startswith("--") else [f"-{each}" for each in name[1:]]
        while letters:
            letter = letters.pop(0)
            meant = known.get(letter)
            if meant is None:
                raise not_here(
                    f"{program} {letter}", phrase("without", command=program, option=letter)
                )
            if not meant.endswith("="):
                options[meant] = ""
                continue
            # What stands behind a letter that takes a value is the value: -n20.
            behind = "".join(each[1:] for each in letters)
            value = value if sign else behind or (rest.pop(0) if rest else "")
            options[meant.removesuffix("=")] = value
            letters = []
    return Asked(options, tuple(plain))
