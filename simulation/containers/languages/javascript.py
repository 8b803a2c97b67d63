"""JavaScript analyzer for Node.js programs.

Groups tokens by their brackets, and then follows the statements in order. It evaluates literals, variables,
environment variables, and the usual calls of Express and the `http` module. Every other value is unknown, and
every other statement marks the result as partial. It isn't a full parser, so it never reports a syntax error.
"""

import re
from collections.abc import Iterator
from functools import lru_cache, partial

from simulation.containers import packages
from simulation.containers.languages.limits import (
    SOURCE_CHARACTERS_MAX,
    SOURCE_DEPTH_MAX,
    SOURCES_CACHED_MAX,
)
from simulation.containers.languages.program import (
    ANY,
    EXPRESS,
    HTML,
    JSON,
    MAY_BLOCK,
    UNKNOWN,
    Context,
    Exit,
    Program,
    Response,
    Route,
    TooComplex,
    concatenate,
    make_response,
    to_integer,
    to_json,
)
from simulation.kernel.budget import allow_slice
from simulation.kernel.records import Record
from simulation.shell.coreutils.exec_context import resolve_path

LIBRARIES = (
    "axios", "cookie-parser", "cors", "dotenv", "express", "fastify", "helmet", "ioredis", "koa", "mongoose",
    "morgan", "mysql", "mysql2", "pg", "redis", "socket.io", "sqlite3",
)  # fmt: skip
"""Packages that are rarely transitive dependencies. Others are assumed to exist if anything is installed."""
BUILT_IN = (
    "assert", "async_hooks", "buffer", "child_process", "cluster", "console", "constants", "crypto", "dgram",
    "diagnostics_channel", "dns", "domain", "events", "fs", "http", "http2", "https", "inspector", "module",
    "net", "os", "path", "perf_hooks", "process", "punycode", "querystring", "readline", "repl", "stream",
    "string_decoder", "timers", "tls", "tty", "url", "util", "v8", "vm", "worker_threads", "zlib",
)  # fmt: skip
TOKEN = re.compile(
    r"""[ \t\r]+|//[^\n]*|/\*.*?(?:\*/|\Z)|\A\#![^\n]*"""
    r"""|("(?:\\.|[^"\\\n])*+"?|'(?:\\.|[^'\\\n])*+'?|`(?:\\.|[^`\\])*+`?|[\w$]+|=>|\|\||\?\?|[=!]==?|.)""",
    re.DOTALL,
)
BRACKETS = {"(": ")", "[": "]", "{": "}"}
CONTINUATION_TOKENS = (".", ",", "+", "=", "=>", "||", "??", "?", ":", "&")
"""A line break next to one of these doesn't end a statement."""
ESCAPES = {"n": "\n", "r": "\r", "t": "\t"}
LITERALS = {"true": True, "false": False, "null": None, "undefined": None}
METHODS = ("all", "delete", "get", "patch", "post", "put")
MIDDLEWARE = (
    "body-parser",
    "cookie-parser",
    "cors",
    "express.json",
    "express.urlencoded",
    "helmet",
    "morgan",
)
"""Middleware that passes requests on."""


class Group(Record):
    """The tokens between a pair of brackets."""

    bracket: str
    tokens: Tokens


Tokens = tuple[str | Group, ...]


class Symbol(Record):
    """A module or an object, by its dotted name. The web app is `app`, and a response is `res`."""

    name: str


class Function(Record):
    """A function's parameter names and body."""

    parameters: tuple[str, ...]
    body: Tokens


class StaticFiles(Record):
    """The result of `express.static`."""

    directory: str


@lru_cache(maxsize=SOURCES_CACHED_MAX)
def _parse(text: str) -> Tokens | None:
    """Return a text's tokens, or None if its brackets don't match."""
    if len(text) > SOURCE_CHARACTERS_MAX:
        return None
    allow_slice(len(text))
    stack: list[tuple[str, list[str | Group]]] = [("", [])]
    for token in filter(None, TOKEN.findall(text)):
        if token in BRACKETS and len(stack) < SOURCE_DEPTH_MAX:
            stack.append((token, []))
        elif token == BRACKETS.get(stack[-1][0]):
            bracket, inner = stack.pop()
            stack[-1][1].append(Group(bracket, tuple(inner)))
        elif token in "([{}])":
            return None
        else:
            stack[-1][1].append(token)
    return tuple(stack[0][1]) if len(stack) == 1 else None


def _split(tokens: Tokens, *separators: str) -> list[Tokens]:
    parts: list[list[str | Group]] = [[]]
    for token in tokens:
        if token in separators:
            parts.append([])
        elif token != "\n":
            parts[-1].append(token)
    return [tuple(part) for part in parts if part]


def _statements(tokens: Tokens) -> Iterator[Tokens]:
    current: list[str | Group] = []
    for token, next_token in zip(tokens, (*tokens[1:], ""), strict=False):
        continues = next_token in (*CONTINUATION_TOKENS, "else", "\n") or (
            current and current[-1] in CONTINUATION_TOKENS
        )
        if token == ";" or (token == "\n" and not continues):
            yield tuple(current)
            current = []
        elif token != "\n":
            current.append(token)
    yield tuple(current)


def _words(tokens: Tokens) -> Iterator[str]:
    for token in tokens:
        yield from _words(token.tokens) if isinstance(token, Group) else (token,)


def find_module(path: str, context: Context) -> str | None:
    """Return the file that Node.js loads for a path."""
    path = path.rstrip("/")
    names = (path, f"{path}.js", f"{path}.json", f"{path}/index.js")
    return next((name for name in names if name in context.files), None)


def missing_module_error(name: str) -> Exit:
    """Return Node.js's error for a module that it can't find."""
    return Exit(1, f"Error: Cannot find module '{name}'", "  code: 'MODULE_NOT_FOUND'")


class Analyzer:
    """An abstract interpreter for one script."""

    def __init__(self, path: str, context: Context, program: Program) -> None:
        self.path, self.context, self.program = path, context, program
        self.directory = path.rpartition("/")[0]
        self.names: dict[str, object] = {"__dirname": self.directory, **LITERALS}
        self.depth = 0
        self.is_in_request_handler = False
        self.status: object = 200
        self.content_type, self.written = "", list[object]()

    def run(self) -> None:
        """Analyze the script. Raise Exit if it exits, or TooComplex."""
        tokens = _parse(self.context.files[self.path])
        if tokens is None:
            raise TooComplex
        self._block(tokens)
        self.program.may_block |= MAY_BLOCK.search(self.context.files[self.path]) is not None

    def _give_up(self, tokens: Tokens) -> object:
        """Skip unsupported code, and mark the variables that it may assign as unknown."""
        self.program.is_partial = True
        previous = ""
        for word in _words(tokens):
            self.program.take_step()
            if self.names.get(word) == Symbol("app"):
                self.program.has_all_routes = False
            if word == "=" and isinstance(self.names.get(previous), str | int):
                self.names[previous] = UNKNOWN
            if word == "listen" and not self.program.listens:
                self.program.listen(UNKNOWN, UNKNOWN)
            if word == "setInterval":
                self.program.exit_code = None
            previous = word
        return UNKNOWN

    def _block(self, tokens: Tokens) -> bool:
        """Evaluate a block. Return whether it executed a `return`."""
        self.depth += 1
        try:
            if self.depth > SOURCE_DEPTH_MAX:
                raise TooComplex
            return self._follow(tokens)
        finally:
            self.depth -= 1

    def _follow(self, tokens: Tokens) -> bool:
        """Run a block's statements, and return whether one of them was a `return`."""
        self.program.take_step(len(tokens))
        for statement in _statements(tokens):
            self.program.take_step()
            match statement:
                case ():
                    pass
                case ("const" | "let" | "var" | "import" | "function", *_):
                    self._declare(statement)
                case (str(owner), ".", "statusCode", "=", *value) if self.names.get(
                    owner
                ) == Symbol("res"):
                    self.status = self._value(tuple(value))
                case ("if", Group("(", test), Group("{", body)) if (
                    truth := self._truth(test)
                ) is not UNKNOWN:
                    if truth and self._block(body):
                        return True
                case ("throw", "new", "Error", Group("(", text)):
                    error = concatenate(["Error: ", self._value(text)])
                    raise Exit(1, error if isinstance(error, str) else "Error")
                case ("return", *value):
                    self._value(tuple(value) or ("null",))
                    return True
                case _:
                    self._value(statement)
        return False

    def _declare(self, statement: Tokens) -> None:
        match statement:
            case ("const" | "let" | "var", str(name), "=", *value) if "," not in value:
                self.names[name] = self._value(tuple(value))
            case ("const" | "let" | "var", Group("{", names), "=", *value):
                self._bind_members(names, self._value(tuple(value)))
            case ("import", *names, "from", str(module)):
                self._import(tuple(names), self._require(self._value((module,))))
            case ("function", str(name), Group(), Group()):
                self.names[name] = self._value(("function", *statement[2:]))
            case _:
                self._give_up(statement)

    def _bind_members(self, names: Tokens, owner: object) -> None:
        for each in _split(names, ","):
            self.names[str(each[0])] = (
                self._member(owner, str(each[0])) if len(each) == 1 else UNKNOWN
            )

    def _import(self, names: Tokens, module: object) -> None:
        for name in names:
            if isinstance(name, Group):
                self._bind_members(name.tokens, module)
            else:
                self.names[name] = module

    def _require(self, name: object) -> object:
        self.program.take_step(len(self.context.files))
        if not isinstance(name, str):
            return self._give_up(())
        if name.startswith((".", "/")):
            path = resolve_path(self.directory or "/", name)
            is_directory = any(each.startswith(f"{path}/") for each in self.context.files)
            if self.context.has_all_files and not (is_directory or find_module(path, self.context)):
                raise missing_module_error(name)
            self.program.import_own_module()
            return UNKNOWN
        if self._is_missing("/".join(name.split("/")[: 2 if name.startswith("@") else 1])):
            raise missing_module_error(name)
        self.program.import_library(name.partition("/")[0])
        return Symbol(name.removeprefix("node:"))

    def _is_missing(self, package: str) -> bool:
        if package in BUILT_IN or package.startswith("node:") or not self.context.has_all_files:
            return False
        # Node.js looks in every parent directory, but not among the global packages.
        installed_packages = packages.installed_packages(
            path
            for path in self.context.files
            if "/node_modules/" in path and self.path.startswith(path.partition("node_modules/")[0])
        )
        is_copied = any(f"/node_modules/{package}/index" in path for path in self.context.files)
        return (
            package not in installed_packages
            and not is_copied
            and (package in LIBRARIES or not installed_packages)
        )

    def _truth(self, tokens: Tokens) -> object:
        is_negated = tokens[:1] == ("!",)
        value = self._value(tokens[1:] if is_negated else tokens)
        if value is not None and not isinstance(value, str | int):
            return UNKNOWN
        return not value if is_negated else bool(value)

    def _value(self, tokens: Tokens) -> object:
        self.program.take_step(len(tokens))
        self.depth += 1
        try:
            if self.depth > SOURCE_DEPTH_MAX:
                raise TooComplex
            return self._evaluate(tuple(token for token in tokens if token != "\n"))
        finally:
            self.depth -= 1

    def _evaluate(self, tokens: Tokens) -> object:
        """Evaluate functions, `

        `, `??` and string concatenation. Give up on conditionals and assignments.
        """
        match tokens:
            case ("async", *rest):
                return self._value(tuple(rest))
            case ("function", *_, Group("(", names), Group("{", body)) | (
                Group("(", names),
                "=>",
                Group("{", body),
            ):
                return Function(tuple(str(each[0]) for each in _split(names, ",")), body)
            case (Group("(", names), "=>", *rest):
                return Function(tuple(str(each[0]) for each in _split(names, ",")), tuple(rest))
        if "?" in tokens or "=>" in tokens or "=" in tokens:
            return self._give_up(tokens)
        if "||" in tokens or "??" in tokens:
            value: object = UNKNOWN
            for part in _split(tokens, "||", "??"):
                if value := self._value(part):
                    break
            return value
        if "+" in tokens:
            values = [self._value(each) for each in _split(tokens, "+")]
            return (
                concatenate(values) if values and isinstance(values[0], str) else self._give_up(())
            )
        return self._chain(tokens)

    def _chain(self, tokens: Tokens) -> object:
        """Evaluate a value and the member accesses and calls that follow it."""
        value = self._primary(tokens[0]) if tokens else UNKNOWN
        position = 1
        while position < len(tokens):
            self.program.take_step()
            match tokens[position : position + 2]:
                case (".", str(name)):
                    value, position = self._member(value, name), position + 1
                case (Group("[", key), *_):
                    value = self._member(value, self._value(key))
                case (Group("(", inner), *_):
                    arguments = [self._value(each) for each in _split(inner, ",")]
                    value = self._call(value, arguments)
                    if value is NotImplemented:
                        return self._give_up(tokens)
                case _:
                    return self._give_up(tokens)
            position += 1
        return value

    def _primary(self, token: str | Group) -> object:
        """Evaluate a literal, a bracketed group or a name. An undefined name, such as `process`, becomes a Symbol."""
        match token:
            case Group("(", inner):
                return self._value(inner)
            case Group("[", inner):
                return [self._value(each) for each in _split(inner, ",")]
            case Group(_, inner):
                entries = _split(inner, ",")
                if not all(len(entry) == 1 or entry[1] == ":" for entry in entries):
                    return self._give_up(inner)
                return {
                    str(entry[0]).strip("'\""): self._value(entry[2:] or entry) for entry in entries
                }
            case str() if token[0] in "'\"`":
                self.program.take_step(len(token) // 4)
                parts = (
                    re.split(r"\$\{([^{}]*)\}", token[1:-1]) if token[0] == "`" else [token[1:-1]]
                )
                values: list[object] = [_unescape(part) for part in parts]
                values[1::2] = [self._value(_parse(part) or ()) for part in parts[1::2]]
                return concatenate(values)
            case str() if re.fullmatch(r"[0-9]{1,15}", token):
                return int(token)
        return self.names.get(str(token), Symbol(str(token)))

    def _member(self, owner: object, name: object) -> object:
        if not isinstance(owner, Symbol) or not isinstance(name, str):
            return UNKNOWN
        if owner.name == "process.env":
            return self.context.env.get(name)
        if owner.name == "req":
            return self.program.request.get(name, UNKNOWN)
        return Symbol(f"{owner.name}.{name}")

    def _call(self, target: object, arguments: list[object]) -> object:
        if isinstance(target, Function):
            self._run_function(target, arguments)
            return UNKNOWN
        name = target.name if isinstance(target, Symbol) else ""
        if name.startswith("res."):
            return self._response_call(name.removeprefix("res."), arguments)
        if name.startswith("app."):
            return self._app_call(name.removeprefix("app."), arguments)
        return self._builtin(name, arguments)

    def _builtin(self, name: str, arguments: list[object]) -> object:
        match name, arguments:
            case "require", [module]:
                return self._require(module)
            case "console.log" | "console.error" | "console.info", _:
                self.program.print(_format(arguments), self.is_in_request_handler)
                return None
            case "parseInt" | "Number", [value, *_]:
                return None if value is None else to_integer(value)
            case "os.hostname", []:
                return self.context.hostname
            case "JSON.stringify", [value]:
                return to_json(value)
            case "path.join", _:
                return concatenate([part for argument in arguments for part in ("/", argument)][1:])
            case "process.exit", [int(code)]:
                raise Exit(code % 256)
        return self._web_call(name, arguments)

    def _web_call(self, name: str, arguments: list[object]) -> object:
        """Evaluate a call that creates a server or its middleware."""
        match name, arguments:
            case "express", []:
                self.program.framework = EXPRESS
                return Symbol("app")
            case "express.static", [str(directory), *_]:
                return StaticFiles(resolve_path(self.context.workdir, directory))
            case "http.createServer" | "http.Server", [Function() as handler]:
                self.program.routes.append(Route((ANY,), ANY, partial(self._respond, handler)))
                return Symbol("app")
            case "http.createServer" | "http.Server", [Symbol("app")]:
                return Symbol("app")
        return (
            Symbol("middleware") if name.startswith((*MIDDLEWARE, "process.on")) else NotImplemented
        )

    def _app_call(self, method: str, arguments: list[object]) -> object:
        match method, arguments:
            case "listen", [port, *rest]:
                hosts = [
                    each for each in rest if each is not None and not isinstance(each, Function)
                ]
                self.program.listen(hosts[0] if hosts else "", port)
                if rest and isinstance(rest[-1], Function):
                    self._run_function(rest[-1], [])
            case _, [str(path), *handlers] if method in METHODS and handlers:
                methods = (ANY if method == "all" else method.upper(),)
                self.program.routes.append(
                    Route(methods, path, partial(self._respond, handlers[0]))
                )
            case "use", [StaticFiles(directory)]:
                self.program.static.append(("", directory))
            case "use", [str(prefix), StaticFiles(directory)]:
                self.program.static.append((prefix.rstrip("/"), directory))
            case "use", [Symbol("middleware")]:
                pass
            case _:
                return NotImplemented
        return Symbol("app")

    def _response_call(self, method: str, arguments: list[object]) -> object:
        match method, arguments:
            case "status", [code]:
                self.status = code
            case "writeHead", [code, *rest]:
                self.status = code
                headers = rest[-1] if rest and isinstance(rest[-1], dict) else {}
                for header in headers.items():
                    self._response_call("set", list(header))
            case "setHeader" | "set", [str(header), value]:
                if header.lower() == "content-type" and isinstance(value, str):
                    self.content_type = value
            case ("json", [value]) | ("send", [dict() | list() as value]):
                self.content_type = self.content_type or f"{JSON}; charset=utf-8"
                self.written.append(to_json(value))
            case "send", [str(text)]:
                self.content_type = self.content_type or HTML
                self.written.append(text)
            case "sendFile", [str(path)] if path.endswith(".html"):
                self.content_type = HTML
                self.written.append(self.context.files.get(resolve_path("/", path), UNKNOWN))
            case "end" | "write", _:
                self.written.append(arguments[0] if arguments else "")
            case _:
                return NotImplemented
        return Symbol("res")

    def _run_function(self, function: Function, arguments: list[object]) -> None:
        outer_scope = self.names
        bound_arguments = dict(zip(function.parameters, arguments, strict=False))
        self.names = {**outer_scope, **dict.fromkeys(function.parameters), **bound_arguments}
        try:
            self._block(function.body)
        finally:
            self.names = outer_scope

    def _respond(self, handler: object) -> Response | None:
        """Return a handler's response, or None if the handler can't be fully analyzed."""
        if not isinstance(handler, Function):
            return None
        self.is_in_request_handler, self.program.is_partial = True, False
        try:
            self._run_function(handler, [Symbol("req"), Symbol("res"), UNKNOWN])
        except Exit, TooComplex:
            return None
        if self.program.is_partial or not self.written:
            return None
        return make_response(self.status, concatenate(self.written), self.content_type)


def _unescape(text: str) -> str:
    return re.sub(r"\\(.)", lambda match: ESCAPES.get(match[1], match[1]), text)


def _format(arguments: list[object]) -> list[object]:
    """Fill in the placeholders in the first argument of `console.log`."""
    if not arguments or not isinstance(arguments[0], str) or len(arguments) == 1:
        return arguments
    first, *parts = re.split(r"%[dis]", arguments[0], maxsplit=len(arguments) - 1)
    pieces = [each for pair in zip(arguments[1:], parts, strict=False) for each in pair]
    return [concatenate([first, *pieces]), *arguments[1 + len(parts) :]]
