"""Tokenizer and parser for nginx's configuration, with the errors of ngx_conf_file.c."""

import posixpath
import re
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase

from simulation.containers.apps.limits import NGINX_CONFIG_CHARACTERS_MAX, NGINX_NESTING_MAX
from simulation.containers.apps.nginx.directives import RULES, may_be_new
from simulation.kernel.budget import allow_slice
from simulation.kernel.records import Record

TOKEN = re.compile(
    r"""(?P<space>[ \t\r\n]+|\#[^\n]*)|(?P<mark>[;{}])"""
    r"""|(?P<quoted>"(?:[^"\\]|\\.)*+"|'(?:[^'\\]|\\.)*+')"""
    r"""|(?P<word>(?!["'])(?:\\.?|\$\{|[^ \t\r\n;{])++)|(?P<unclosed>.+)""",
    re.DOTALL,
)
ESCAPE = re.compile(r"""\\(["'\\trn])""")
ESCAPED = {"t": "\t", "r": "\r", "n": "\n"}
CONTEXTS = ("events", "http", "server", "location", "upstream")
"""Blocks that hold directives. `if` and `limit_except` are treated like `location`."""
UNIQUE_DIRECTIVES = ("alias", "daemon", "events", "http", "pid", "proxy_pass", "root", "try_files", "user", "worker_processes")  # fmt: skip
"""Common directives that a block may have only once."""
DIRECTIVE_WORK, TYPO_CHECK_WORK = 30, 1_500


class ConfigError(Exception):
    """nginx rejects the configuration. The argument is the text after [emerg]."""


class TooLarge(Exception):
    """The configuration exceeds ClusterLab's limits."""


class Directive(Record):
    """A directive, with its block if it has one."""

    name: str
    args: tuple[str, ...] = ()
    position: str = ""
    """The source location, as FILE:LINE."""
    block: tuple[Directive, ...] = ()

    def error(self, text: str) -> ConfigError:
        """Return an error that points at the directive."""
        return ConfigError(f"{text} in {self.position}")

    def children_named(self, name: str) -> list[Directive]:
        """Return the child directives with this name."""
        return [directive for directive in self.block if directive.name == name]

    def walk(self) -> Iterator[Directive]:
        """Yield all nested directives, except the entries of tables such as `map`."""
        for directive in self.block:
            yield directive
            if directive.name in (*CONTEXTS, "if", "limit_except"):
                yield from directive.walk()


def _statements(text: str, path: str) -> Iterator[tuple[list[str], str, str]]:
    """Yield each statement's words, terminator and location. The last terminator is empty."""
    words: list[str] = []
    line = 1
    for match in TOKEN.finditer(text):
        allow_slice(2)
        kind, token = match.lastgroup, match[0]
        line += token.count("\n")
        if kind == "mark":
            # ";" and "{" end a directive, so they need words before them. "}" must have none.
            is_unexpected = bool(words) if token == "}" else not words
            if is_unexpected:
                raise ConfigError(f'unexpected "{token}" in {path}:{line}')
            yield words, token, f"{path}:{line}"
            words = []
        elif kind != "space":
            next_char = text[match.end() : match.end() + 1]
            if kind == "quoted" and next_char not in " \t\r\n;{)":
                raise ConfigError(f'unexpected "{next_char}" in {path}:{line}')
            word = token[1:-1] if kind == "quoted" else token
            words.append(ESCAPE.sub(lambda each: ESCAPED.get(each[1], each[1]), word))
    if words:
        raise ConfigError(f'unexpected end of file, expecting ";" or "}}" in {path}:{line}')
    yield [], "", f"{path}:{line}"


class Parser:
    """Reads a configuration file and the files that it includes."""

    def __init__(self, files: Mapping[str, str], path: str) -> None:
        self.files, self.path = files, path
        self.files_read: dict[str, str] = {}
        """The files read so far, by path."""
        self.characters_left = NGINX_CONFIG_CHARACTERS_MAX
        self.has_modules = False

    def parse(self) -> Directive:
        """Return the main context. Raise ConfigError or TooLarge."""
        return Directive("main", block=tuple(self._parse_file(self.path, "main", 0, "")))

    def _parse_file(self, path: str, context: str, depth: int, included_at: str) -> list[Directive]:
        text = self.files.get(path)
        if text is None:
            location = f" in {included_at}" if included_at else ""
            if any(each.startswith(f"{path}/") for each in self.files):
                raise ConfigError(f'pread() "{path}" failed (21: Is a directory){location}')
            raise ConfigError(f'open() "{path}" failed (2: No such file or directory){location}')
        self._spend(len(text) + len(path))
        self.files_read[path] = text
        return self._parse_block(_statements(text, path), context, depth + 1, "")

    def _spend(self, characters: int) -> None:
        self.characters_left -= characters
        if self.characters_left < 0:
            raise TooLarge

    def _parse_block(
        self, statements: Iterator[tuple[list[str], str, str]], context: str, depth: int, end: str
    ) -> list[Directive]:
        """Read up to a closing brace, or to the end of the file. An empty context isn't checked."""
        if depth > NGINX_NESTING_MAX:
            raise TooLarge
        block: list[Directive] = []
        seen = set[str]()
        for words, mark, place in statements:
            allow_slice(DIRECTIVE_WORK)
            if not words and mark != end:
                text = 'unexpected "}"' if mark else 'unexpected end of file, expecting "}"'
                raise ConfigError(f"{text} in {place}")
            if not words:
                break
            head = Directive(words[0], tuple(words[1:]), place)
            if head.name == "include":
                block += self._include(head, mark, context, depth)
                continue
            if context:
                self._check(head, mark, context)
            if context and head.name in UNIQUE_DIRECTIVES and head.name in seen:
                raise head.error(f'"{head.name}" directive is duplicate')
            seen.add(head.name)
            inner_context = "location" if head.name in ("if", "limit_except") else head.name
            inner_context = inner_context if context and inner_context in CONTEXTS else ""
            children = (
                self._parse_block(statements, inner_context, depth + 1, "}") if mark == "{" else ()
            )
            block.append(Directive(head.name, head.args, place, tuple(children)))
        return block

    def _include(self, head: Directive, mark: str, context: str, depth: int) -> list[Directive]:
        if mark != ";":
            raise head.error('directive "include" is not terminated by ";"')
        if len(head.args) != 1:
            raise head.error('invalid number of arguments in "include" directive')
        pattern = posixpath.normpath(posixpath.join(posixpath.dirname(self.path), head.args[0]))
        paths = [pattern]
        if re.search(r"[*?\[]", pattern):
            allow_slice(len(self.files))
            self._spend(DIRECTIVE_WORK)
            paths = sorted(path for path in self.files if _matches(path, pattern))
        return [
            each for path in paths for each in self._parse_file(path, context, depth, head.position)
        ]

    def _check(self, head: Directive, mark: str, context: str) -> None:
        """Raise nginx's error if a directive is unknown, misplaced or malformed.

        `mark` is the character that ended it.
        """
        name, count = head.name, len(head.args)
        self.has_modules |= name == "load_module"
        if name not in RULES:
            if self.has_modules:
                return
            self._spend(TYPO_CHECK_WORK)
            allow_slice(TYPO_CHECK_WORK)
            if may_be_new(name):
                return
            raise head.error(f'unknown directive "{name}"')
        rule = RULES[name].get(context)
        if rule is None:
            raise head.error(f'"{name}" directive is not allowed here')
        if rule.is_block and mark != "{":
            raise head.error(f'directive "{name}" has no opening "{{"')
        if not rule.is_block and mark != ";":
            raise head.error(f'directive "{name}" is not terminated by ";"')
        if count < rule.min_args or (rule.max_args is not None and count > rule.max_args):
            raise head.error(f'invalid number of arguments in "{name}" directive')
        if rule.is_flag and head.args[0].lower() not in ("on", "off"):
            raise head.error(
                f'invalid value "{head.args[0]}" in "{name}" directive, it must be "on" or "off"'
            )


def _matches(path: str, pattern: str) -> bool:
    """Return whether glob(3) finds a path: a wildcard matches no slash, and no leading dot."""
    return path.count("/") == pattern.count("/") and "/." not in path and fnmatchcase(path, pattern)
