"""What a task is about, so that the page can tell when a learner changes something else."""

import re
from collections.abc import Iterable, Mapping

NAME = re.compile(r"\b[A-Za-z][A-Za-z0-9-]*")


def names_in(lines: Iterable[str], files: Mapping[str, str]) -> list[str]:
    """Return every word that could be a name in some commands and conditions, or in the files that they use."""
    text = "\n".join(lines)
    used = [content for name, content in files.items() if name.split("/")[0] in text]
    return sorted(set(NAME.findall("\n".join([text, *used]))))
