"""Secret log: collects Secret values to mask, including values from failed commands."""

import base64
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from posixpath import basename, normpath

from simulation.helm.releases.storage import SECRET_TYPE
from simulation.kube.objects.config import Secret
from simulation.kube.world import World
from simulation.replay.generators import FILES, LITERALS, find_fields

Entry = tuple[str, str]
"""A (key, value) pair. The key is empty if it's unknown."""
SECRET_MENTION = re.compile(r"[Ss]ecret|stringData")
RESOURCE = re.compile(r"secrets?(/.*)?", re.IGNORECASE)


class SecretLog:
    """Collects values to mask. It runs inside a lab's commands, so it must not raise or use their budget."""

    def __init__(self) -> None:
        self.entries: set[Entry] = set()
        self.patches: set[str] = set()
        self.texts: set[str] = set()
        """Files, input and lines that may define a Secret."""
        self.helm_values: set[str] = set()
        """Values files, and the pairs of --set flags as YAML."""
        self.releases: dict[str, Secret] = {}
        """The Secrets that hold Helm's releases, by UID. A revision's values never change."""
        self.characters = 0
        """The total length of the collected texts and generator input files."""
        self._sources: dict[str, set[str]] = {}
        """Maps each file name in a Kustomize Secret generator to the fields that list it."""
        self._read_sources: set[tuple[str, str]] = set()

    def follow(self, world: World) -> None:
        """Start collecting Secrets from a lab."""
        self._world, self._version = world, world.store.version
        self._files: dict[str, str] = {}
        self._add_objects(world.store.list(Secret))
        self.collect_changes()

    def collect_changes(self) -> None:
        """Collect the lab's writes and files since the last call."""
        store, files = self._world.store, self._world.outside.files
        changes, self._version = store.changes_since(self._version), store.version
        self._add_objects(store.list(Secret) if changes is None else (e.new for e in changes))
        if files != self._files:
            self.add_texts(text for _, text in files.items() - self._files.items())
            self._files = dict(files)
            self._add_sources(files)

    def clear(self) -> None:
        """Forget the values and texts so far, for a reader that has taken them."""
        for each in (self.entries, self.patches, self.texts):
            each.clear()
        self.releases.clear()
        self.characters = 0

    def add_texts(self, texts: Iterable[str]) -> None:
        """Keep the texts that mention a Secret."""
        for text in texts:
            if text not in self.texts and SECRET_MENTION.search(text):
                self.texts.add(text)
                self.characters += len(text)
                self._note_sources(text)

    def add_command(self, words: Sequence[str], given: Mapping[str, str]) -> None:
        """Collect Secrets from a command's input. `given` holds its attached files, with stdin under "-"."""
        self.collect_changes()
        self.add_texts(given.values())
        files = {**self._files, **given}
        self._add_sources(files)
        is_helm = "helm" in words[:1]
        if not is_helm and not any(map(RESOURCE.fullmatch, words)):
            return
        add_flag = self._add_helm_flag if is_helm else self._add_flag
        for word, next_word in pairwise([*words, ""]):
            flag, equals, value = word.partition("=")
            add_flag(flag, value if equals else next_word, files)

    def _add_helm_flag(self, flag: str, value: str, files: Mapping[str, str]) -> None:
        texts: list[str] = []
        if flag == "--set-file":
            self.entries.update(("", text) for text in _read_files(value, files))
        elif flag in ("-f", "--values"):
            texts += _read_files(value, files)
        elif flag.startswith("--set"):
            texts += (each.replace("=", ": ", 1) for each in (value, *value.split(",")))
        self.characters += sum(map(len, set(texts) - self.helm_values))
        self.helm_values.update(texts)

    def _add_flag(self, flag: str, value: str, files: Mapping[str, str]) -> None:
        if flag.startswith("--from-l"):
            self.entries.add(_split(value))
        elif flag.startswith("--docker-pass"):
            self.entries.add(("password", value))
        elif flag.startswith("--from-f") or flag == "--key":
            self.entries.update(("", text) for text in _read_files(value, files))
        elif flag.startswith("--from-e"):
            self.entries.update(_read_env("\n".join(_read_files(value, files))))
        elif flag == "--patch-file":
            self.patches.update(_read_files(value, files))
        elif flag in ("-p", "--patch"):
            self.patches.add(value)

    def _note_sources(self, text: str) -> None:
        for field, _, items in find_fields(text):
            if field == LITERALS:
                continue
            for item in items:
                path = re.split(" #|\n", item)[0].rpartition("=")[2].strip("'\" \r")
                self._sources.setdefault(basename(path), set()).add(field)

    def _add_sources(self, files: Mapping[str, str]) -> None:
        """Collect the files that generators name. They match by base name, in case the path is wrong."""
        for path, text in files.items() if self._sources else ():
            for field in self._sources.get(basename(path), ()):
                if (field, text) not in self._read_sources:
                    self._read_sources.add((field, text))
                    self.characters += len(text)
                    self.entries.update([("", text)] if field == FILES else _read_env(text))

    def _add_objects(self, objects: Iterable[object]) -> None:
        for each in objects:
            if isinstance(each, Secret):
                if each.type == SECRET_TYPE:
                    self.releases[each.metadata.uid] = each
                self.entries.update(each.data.items())
                self.entries.update((key, decode(value)) for key, value in each.data.items())


def decode(encoded: str) -> str:
    """Decode a base64 string, or return "" if it's invalid."""
    try:
        return base64.b64decode("".join(encoded.split()), validate=True).decode(errors="replace")
    except ValueError:
        return ""


def _split(assignment: str) -> Entry:
    key, equals, value = assignment.partition("=")
    return (key.strip(), value) if equals else ("", key)


def _read_env(text: str) -> Iterator[Entry]:
    return (_split(each) for each in text.splitlines() if "=" in each)


def _read_files(sources: str, files: Mapping[str, str]) -> Iterator[str]:
    """Yield the text of the files that a flag names. They match by base name, in case the path is wrong."""
    paths = (_split(each)[1].replace("/dev/stdin", "-") for each in sources.split(","))
    names = {basename(normpath(each)) for each in paths}
    return (text for path, text in files.items() if names & {*f"./{path}".split("/")[-2:]})
