"""Python analyzer.

Follows a module's statements in order, and evaluates literals, variables, environment variables and a few
well-known calls. Every other value is unknown, and every other call marks the result as partial.
"""

import ast
import re
from collections.abc import Sequence
from functools import partial

from simulation.containers import packages
from simulation.containers.languages.limits import SOURCE_DEPTH_MAX
from simulation.containers.languages.program import (
    ANY,
    FASTAPI,
    FLASK,
    HTML,
    HTTP_SERVER,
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
    to_text,
)
from simulation.containers.languages.python_parser import parse
from simulation.kernel.records import Record
from simulation.kernel.units import HOUR, SECOND

LIBRARIES = {
    "aiohttp": "aiohttp", "boto3": "boto3", "bottle": "bottle", "celery": "celery", "django": "django",
    "dotenv": "dotenv", "fastapi": "fastapi", "flask": "flask", "flask_cors": "flask-cors",
    "flask_sqlalchemy": "flask-sqlalchemy", "gunicorn": "gunicorn", "httpx": "httpx", "jinja2": "jinja2",
    "mysql": "mysql", "numpy": "numpy", "pandas": "pandas", "prometheus_client": "prometheus",
    "psycopg2": "psycopg2", "pymongo": "pymongo", "pymysql": "pymysql", "redis": "redis",
    "requests": "requests", "rich": "rich", "sqlalchemy": "sqlalchemy", "tornado": "tornado",
    "uvicorn": "uvicorn", "yaml": "yaml",
}  # fmt: skip
"""Third-party modules, each mapped to a substring of the names of the packages that provide it.
A module that isn't listed is assumed to be installed."""
DEPENDENCIES = {
    "flask": ("jinja2",), "gunicorn": (), "numpy": (), "pandas": ("numpy",), "pip": (), "psycopg2": (),
    "psycopg2-binary": (), "pymongo": (), "pymysql": (), "python-dotenv": (), "python3": (), "python3-pip": (),
    "py3-pip": ("requests",), "python3-dev": (), "python3-venv": (), "pyyaml": (), "redis": (),
    "requests": (), "setuptools": (), "sqlalchemy": (), "uvicorn": ("dotenv", "yaml"), "wheel": (),
}  # fmt: skip
"""The `LIBRARIES` that each package depends on. A package that isn't listed may depend on any of them."""
FRAMEWORKS = {"flask.Flask": FLASK, "fastapi.FastAPI": FASTAPI}
METHODS = ("delete", "get", "patch", "post", "put")
SERVERS = ("HTTPServer", "TCPServer", "ThreadingHTTPServer", "ThreadingTCPServer")
HARMLESS = re.compile(
    r"logging\.|app\.(?:logger|config)\.|flask_cors\.|redis\.\w+$|sys\.stdout\.flush|self\.end_headers"
)
"""Calls that can't fail or change a response."""
SURROGATE = re.compile(r"[\ud800-\udfff]")


class Symbol(Record):
    """A module or an object, by its dotted name. The web app is `app`."""

    name: str


class Body(Record):
    """A response that a framework's helper function made."""

    text: object
    content_type: str


class Return(Exception):
    """A function returns a value."""

    def __init__(self, value: object) -> None:
        super().__init__()
        self.value = value


class BlocksForever(Exception):
    """The program never gets past this statement."""


Function = ast.FunctionDef | ast.AsyncFunctionDef


def is_missing(module: str, context: Context) -> bool:
    """Return whether a module is known not to be installed."""
    if module not in LIBRARIES or not context.has_all_files:
        return False
    installed_packages = packages.installed_packages(context.files)
    is_local = any(
        f"/{module}/" in path or path.endswith(f"/{module}.py") for path in context.files
    )
    python_packages = (name for name in installed_packages if _may_be_python_package(name, context))
    may_be_installed = any(_may_provide(name, module) for name in python_packages)
    return not (is_local or may_be_installed)


def _may_be_python_package(name: str, context: Context) -> bool:
    """Return whether a package may hold Python modules. A system package only does if its name starts with "py"."""
    return name.startswith("py") or f"{packages.SYSTEM_PACKAGES}/{name}/" not in context.files


def _may_provide(package: str, module: str) -> bool:
    """Return whether installing a package may install a module, directly or as a dependency."""
    return LIBRARIES[module] in package or module in DEPENDENCIES.get(package, LIBRARIES)


class Analyzer:
    """An abstract interpreter for one module."""

    def __init__(self, path: str, context: Context, program: Program, name: str) -> None:
        self.path, self.context, self.program = path, context, program
        self.text, self.directory = context.files[path], path.rpartition("/")[0]
        self.names: dict[str, object] = {"__name__": name}
        self.depth = self.try_depth = 0
        self.is_in_request_handler = False
        self.status: object = UNKNOWN
        self.content_type, self.written = "", list[object]()

    def run(self) -> None:
        """Analyze the module until it ends or blocks. Raise Exit if it exits, or TooComplex."""
        tree = parse(self.text)
        if tree is None:
            raise TooComplex
        if isinstance(tree, SyntaxError):
            # The parser's own wording depends on the Python that runs the lab.
            is_indented = isinstance(tree, IndentationError)
            error = (
                "IndentationError: invalid indentation"
                if is_indented
                else "SyntaxError: invalid syntax"
            )
            raise Exit(1, *self._location(tree.lineno or 1, ""), error)
        try:
            self._block(tree.body)
            self.program.may_block |= MAY_BLOCK.search(self.text) is not None
        except BlocksForever, Return:
            self.program.exit_code = None

    def _location(self, line: int, scope: str) -> tuple[str, str]:
        source = "".join(self.text.splitlines()[line - 1 : line]).strip()
        return f'  File "{self.path}", line {line}{scope}', f"    {source}"

    def _fail(self, node: ast.stmt | ast.expr, error: str) -> object:
        """Raise an exception in the program. If it might be caught, the outcome is unknown."""
        if self.try_depth:
            return self._give_up()
        location = self._location(node.lineno, ", in <module>")
        raise Exit(1, "Traceback (most recent call last):", *location, error)

    def _give_up(self, *skipped: ast.AST) -> object:
        """Skip unsupported code, and mark the variables that it may assign as unknown."""
        self.program.is_partial = True
        for node in (inner for each in skipped for inner in ast.walk(each)):
            self.program.take_step()
            if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
                self.names[node.id] = UNKNOWN
            elif isinstance(node, ast.Name) and self.names.get(node.id) == Symbol("app"):
                self.program.has_all_routes = False
        return UNKNOWN

    def _enter(self) -> None:
        self.program.take_step()
        self.depth += 1
        if self.depth > SOURCE_DEPTH_MAX:
            raise TooComplex

    def _block(self, statements: Sequence[ast.stmt]) -> None:
        self._enter()
        try:
            for statement in statements:
                self.program.take_step()
                self._run_statement(statement)
        finally:
            self.depth -= 1

    def _run_statement(self, node: ast.stmt) -> None:
        match node:
            case ast.Import() | ast.ImportFrom():
                self._import(node)
            case ast.Assign(targets, value):
                self._assign(targets, self._value(value))
            case ast.AnnAssign(target, _, ast.expr() as value):
                self._assign([target], self._value(value))
            case ast.Expr(value):
                self._value(value)
            case ast.FunctionDef() | ast.AsyncFunctionDef():
                self._define(node)
            case ast.ClassDef(name):
                self.names[name] = node
            case ast.Return(value):
                raise Return(self._value(value) if value else None)
            case ast.Raise(ast.Call(ast.Name(name), [argument])) if name != "SystemExit":
                error = concatenate([name, ": ", self._value(argument)])
                self._fail(node, error if isinstance(error, str) else name)
            case _:
                self._compound_statement(node)

    def _compound_statement(self, node: ast.stmt) -> None:
        match node:
            case ast.If(test, body, otherwise) if (truth := self._truth(test)) is not UNKNOWN:
                self._block(body if truth else otherwise)
            case ast.While(test, body) if self._truth(test) is True and not _leaves_loop(node):
                self._block(body)
                self.program.is_partial = True
                raise BlocksForever
            case ast.With(items, body):
                for item in items:
                    targets = [item.optional_vars] if item.optional_vars else []
                    self._assign(targets, self._value(item.context_expr))
                self._block(body)
            case ast.Try(body, _, otherwise, final):
                self.try_depth += 1
                self._block(body)
                self.try_depth -= 1
                self._block([*otherwise, *final])
            case ast.Pass():
                pass
            case _:
                self._give_up(node)

    def _assign(self, targets: Sequence[ast.expr], value: object) -> None:
        for target in targets:
            if isinstance(target, ast.Name):
                self.names[target.id] = value
            elif not isinstance(getattr(target, "value", None), ast.Attribute):
                self._give_up(target)

    def _import(self, node: ast.Import | ast.ImportFrom) -> None:
        for alias in node.names:
            self.program.take_step(len(self.context.files))
            is_from = isinstance(node, ast.ImportFrom)
            name = f"{getattr(node, 'module', '')}.{alias.name}" if is_from else alias.name
            module = name.partition(".")[0]
            if is_missing(module, self.context):
                self._fail(node, f"ModuleNotFoundError: No module named '{module}'")
            self.program.import_library(module)
            local_path = f"{self.directory}/{module}"
            if getattr(node, "level", 0) or any(
                path.startswith((f"{local_path}.py", f"{local_path}/"))
                for path in self.context.files
            ):
                self.program.import_own_module()
            local_name = alias.asname or (alias.name if is_from else module)
            self.names[local_name] = Symbol(name if is_from or alias.asname else module)

    def _define(self, node: Function) -> None:
        """Bind a function's name, and register a route for each decorator such as `@app.get`.

        Any other decorator could add routes too, so the list of routes no longer counts as complete.
        """
        self.names[node.name] = node
        for decorator in node.decorator_list:
            call = decorator if isinstance(decorator, ast.Call) else None
            target = self._value(call.func if call else decorator)
            verb = target.name.removeprefix("app.") if isinstance(target, Symbol) else ""
            path = self._value(call.args[0]) if call and call.args else None
            if call is None or verb not in ("route", *METHODS) or not isinstance(path, str):
                self.program.has_all_routes = False
                continue
            method_lists = [
                self._value(keyword.value) for keyword in call.keywords if keyword.arg == "methods"
            ]
            methods = method_lists[0] if method_lists else ["get" if verb == "route" else verb]
            names = (
                tuple(str(to_text(each)).upper() for each in methods)
                if isinstance(methods, list)
                else (ANY,)
            )
            self.program.routes.append(Route(names, path, partial(self._respond, node)))

    def _truth(self, node: ast.expr) -> object:
        value = self._value(node)
        return bool(value) if _is_scalar(value) else UNKNOWN

    def _value(self, node: ast.expr) -> object:
        self._enter()
        try:
            return self._evaluate(node)
        finally:
            self.depth -= 1

    def _evaluate(self, node: ast.expr) -> object:
        """Evaluate a literal, a name or an attribute. An undefined name, such as `os`, becomes a Symbol."""
        match node:
            case ast.Constant(bytes() as data):
                return data.decode(errors="replace")
            case ast.Constant(str() as text):
                return UNKNOWN if SURROGATE.search(text) else text
            case ast.Constant(value):
                return UNKNOWN if isinstance(value, int) and value.bit_length() > 64 else value
            case ast.Name(name):
                return self.names.get(name, Symbol(name))
            case ast.Attribute(owner, name):
                owner_value = self._value(owner)
                return (
                    Symbol(f"{owner_value.name}.{name}")
                    if isinstance(owner_value, Symbol)
                    else UNKNOWN
                )
            case ast.JoinedStr(parts):
                return concatenate([self._value(part) for part in parts])
            case ast.FormattedValue(value, -1, None):
                return self._value(value)
            case ast.List(items) | ast.Tuple(items):
                values = [self._value(item) for item in items]
                return values if isinstance(node, ast.List) else tuple(values)
            case ast.Dict(keys, items):
                names = [self._value(key) if key else UNKNOWN for key in keys]
                entries = zip(names, map(self._value, items), strict=True)
                return dict(entries) if all(isinstance(each, str) for each in names) else UNKNOWN
        return self._operation(node)

    def _operation(self, node: ast.expr) -> object:
        """Evaluate the few operators that configuration code needs, `os.environ[...]` and calls.

        Give up on the rest.
        """
        match node:
            case ast.BinOp(left, ast.Add(), right):
                values = [self._value(left), self._value(right)]
                is_text = all(isinstance(value, str) for value in values)
                return concatenate(values) if is_text else UNKNOWN
            case ast.BoolOp(ast.Or(), [left, right]):
                first = self._value(left)
                return (first or self._value(right)) if _is_scalar(first) else UNKNOWN
            case ast.UnaryOp(ast.Not(), operand):
                truth = self._truth(operand)
                return UNKNOWN if truth is UNKNOWN else not truth
            case ast.Compare(
                left, [ast.Eq() | ast.Is() | ast.NotEq() | ast.IsNot() as op], [right]
            ):
                left_value, right_value = self._value(left), self._value(right)
                if not (_is_scalar(left_value) and _is_scalar(right_value)):
                    return UNKNOWN
                is_equal = left_value == right_value
                return is_equal if isinstance(op, ast.Eq | ast.Is) else not is_equal
            case ast.Subscript(owner, key) if self._value(owner) == Symbol("os.environ"):
                variable = self._value(key)
                if not isinstance(variable, str):
                    return UNKNOWN
                text = self.context.env.get(variable)
                return self._fail(node, f"KeyError: {variable!r}") if text is None else text
            case ast.Call():
                return self._call(node)
        return self._give_up(node)

    def _call(self, node: ast.Call) -> object:
        """Evaluate a call to a string method, a function without parameters or a known library function.

        Code that receives `app` may add routes to it, so the list of routes no longer counts as complete.
        """
        arguments = [self._value(arg) for arg in node.args]
        keywords = {keyword.arg or "": self._value(keyword.value) for keyword in node.keywords}
        if isinstance(node.func, ast.Attribute):
            owner, method = self._value(node.func.value), node.func.attr
            if isinstance(owner, str):
                self.program.take_step(len(owner))
                return _string_method(owner, method, arguments, keywords)
            target: object = (
                Symbol(f"{owner.name}.{method}") if isinstance(owner, Symbol) else UNKNOWN
            )
        else:
            target = self._value(node.func)
        if isinstance(target, ast.FunctionDef) and not target.args.args:
            return self._run_function(target)
        if Symbol("app") in arguments and not _is_harmless(target) and not _is_runner(target):
            self.program.has_all_routes = False
        if not isinstance(target, Symbol):
            return self._give_up()
        for evaluate_call in (self._builtin, self._web_call, self._handler_call):
            result = evaluate_call(target.name, arguments, keywords)
            if result is not NotImplemented:
                return result
        if target.name.startswith("app."):
            self.program.has_all_routes &= _is_harmless(target)
        return Symbol(f"{target.name}()") if _is_harmless(target) else self._give_up()

    def _run_function(self, function: Function) -> object:
        outer_scope = self.names
        self.names = {**outer_scope, **{arg.arg: UNKNOWN for arg in function.args.args}}
        self.names["self"] = Symbol("self")
        try:
            self._block(function.body)
        except Return as returned:
            return returned.value
        finally:
            self.names = outer_scope
        return None

    def _builtin(self, name: str, arguments: list[object], keywords: dict[str, object]) -> object:
        """Simulate a function from the standard library. Return NotImplemented for any other call."""
        match name, arguments:
            case "print", _:
                self.program.print(arguments, self.is_in_request_handler)
                return None
            case "os.getenv" | "os.environ.get", [str(variable), *default]:
                return self.context.env.get(
                    variable, default[0] if default else keywords.get("default")
                )
            case "socket.gethostname" | "platform.node", []:
                return self.context.hostname
            case "int", [value] if to_integer(value) is not UNKNOWN:
                return to_integer(value)
            case "str" | "bytes", [value, *_]:
                return concatenate([value])
            case "time.sleep", [int() | float() as seconds]:
                self.program.duration += int(min(seconds * SECOND, 10_000 * HOUR))
                return None
            case "sys.exit" | "exit", [str(text)]:
                raise Exit(1, text)
            case "sys.exit" | "exit", [int(code)]:
                raise Exit(code % 256)
            case "sys.exit" | "exit", []:
                raise Exit(0)
        return NotImplemented

    def _web_call(self, name: str, arguments: list[object], keywords: dict[str, object]) -> object:
        """Evaluate a call that creates or starts a server."""
        program = self.program
        if name in FRAMEWORKS:
            program.framework = FRAMEWORKS[name]
            if program.framework == FLASK:
                program.static.append(("/static", f"{self.directory}/static"))
            program.has_all_routes &= not any(keyword.startswith("static") for keyword in keywords)
            return Symbol("app")
        if name in ("app.run", "uvicorn.run"):
            options = dict(
                zip(("host", "port"), arguments if name == "app.run" else (), strict=False)
            )
            options |= keywords
            port = options.get("port") or (5000 if name == "app.run" else 8000)
            program.listen(options.get("host") or "127.0.0.1", port)
            raise BlocksForever
        match name.rpartition(".")[2], arguments:
            case server, [(host, port), handler] if server in SERVERS:
                program.listen(host, port)
                self._add_handler(handler)
                return Symbol("server")
            case "serve_forever", _ if program.listens:
                raise BlocksForever
        return NotImplemented

    def _add_handler(self, handler: object) -> None:
        """Add the routes of an `http.server` request handler."""
        self.program.framework = HTTP_SERVER
        if handler == Symbol("http.server.SimpleHTTPRequestHandler"):
            self.program.static.append(("", self.context.workdir))
            return
        self.program.has_all_routes = False
        if not isinstance(handler, ast.ClassDef):
            return
        for each in handler.body:
            if isinstance(each, ast.FunctionDef) and each.name.startswith("do_"):
                self.program.routes.append(
                    Route((each.name[3:],), ANY, partial(self._respond, each))
                )

    def _handler_call(
        self, name: str, arguments: list[object], keywords: dict[str, object]
    ) -> object:
        """Evaluate a call that builds a response."""
        match name, arguments:
            case "flask.jsonify", [] | [_]:
                return self._json_body(arguments[0] if arguments else keywords)
            case "flask.render_template", [str(file)]:
                text = self.context.files.get(f"{self.directory}/templates/{file}")
                return UNKNOWN if text is None or re.search(r"\{[{%#]", text) else text
            case "self.send_response", [code]:
                self.status = code
            case "self.send_header", [str(header), value]:
                if header.lower() == "content-type" and isinstance(value, str):
                    self.content_type = value
            case "self.wfile.write", [text]:
                self.written.append(text)
            case _:
                return NotImplemented
        return None

    def _json_body(self, value: object) -> Body:
        is_flask = self.program.framework == FLASK
        newline = "\n" if is_flask else ""
        return Body(concatenate([to_json(value, sort_keys=is_flask), newline]), JSON)

    def _respond(self, handler: Function) -> Response | None:
        """Return a handler's response, or None if the handler can't be fully analyzed."""
        self.is_in_request_handler, self.program.is_partial = True, False
        self.depth = self.try_depth = 0
        try:
            value = self._run_function(handler)
        except Exit:
            is_caught = self.program.framework != HTTP_SERVER and not self.program.is_partial
            return Response(500, "Internal Server Error") if is_caught else None
        except BlocksForever, TooComplex:
            return None
        if self.program.is_partial:
            return None
        if self.program.framework == HTTP_SERVER:
            return make_response(self.status, concatenate(self.written), self.content_type)
        value, code = value if isinstance(value, tuple) and len(value) == 2 else (value, 200)
        if isinstance(value, dict | list) or self.program.framework == FASTAPI:
            has_options = any(getattr(each, "keywords", ()) for each in handler.decorator_list)
            may_alter_response = has_options and self.program.framework == FASTAPI
            value = UNKNOWN if may_alter_response else self._json_body(value)
        body = value if isinstance(value, Body) else Body(value, HTML)
        return make_response(code, body.text, body.content_type)


def _is_scalar(value: object) -> bool:
    return value is None or isinstance(value, str | int | float)


def _is_harmless(target: object) -> bool:
    return isinstance(target, Symbol) and HARMLESS.match(target.name) is not None


def _is_runner(target: object) -> bool:
    return target == Symbol("uvicorn.run")


def _leaves_loop(loop: ast.While) -> bool:
    return any(isinstance(node, ast.Break | ast.Return) for node in ast.walk(loop))


def _string_method(
    text: str, method: str, arguments: list[object], keywords: dict[str, object]
) -> object:
    if method == "encode":
        return text
    if method != "format":
        return UNKNOWN
    positional = iter(arguments)
    parts = re.split(r"\{(\w*)\}", text)
    if any("{" in part for part in parts[::2]):
        return UNKNOWN
    values: list[object] = list(parts)
    values[1::2] = [
        keywords.get(part, UNKNOWN) if part else next(positional, UNKNOWN) for part in parts[1::2]
    ]
    return concatenate(values)
