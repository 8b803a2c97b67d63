"""CEL parser.

Builds the syntax tree that the cost estimator walks, since the library doesn't expose its own. It
also rejects input that is long or deep enough to overflow the library's stack. Follows the grammar
in the CEL language definition.
"""

import re

from simulation.kube.limits import RULE_BRACKETS_MAX, RULE_CHARACTERS_MAX, RULE_DEPTH_MAX

TOKEN = re.compile(
    r"""(?P<space>[ \t\r\n\f]+|//[^\n]*)
    |(?P<string>[bB]?(?:
        [rR](?:"{3}.*?"{3}|'{3}.*?'{3}|"[^"\r\n]*"|'[^'\r\n]*')
        |"{3}(?:\\.|[^\\])*?"{3}|'{3}(?:\\.|[^\\])*?'{3}
        |"(?:\\.|[^"\\\r\n])*"|'(?:\\.|[^'\\\r\n])*'))
    |(?P<number>0x[0-9a-fA-F]+[uU]?|(?:[0-9]*\.)?[0-9]+(?:[eE][+-]?[0-9]+|[uU])?)
    |(?P<name>[A-Za-z_][A-Za-z0-9_]*|`[A-Za-z0-9_./ -]+`)
    |(?P<symbol>[=!<>]=|&&|\|\||.)""",
    re.VERBOSE | re.DOTALL,
)
PRECEDENCE = {
    "||": 1,
    "&&": 2,
    **dict.fromkeys(("==", "!=", "<", "<=", ">", ">=", "in"), 3),
    **dict.fromkeys("+-", 4),
    **dict.fromkeys("*/%", 5),
}
MACRO_NAMES = ("all", "exists", "existsOne", "exists_one", "filter", "map")
MACROS = {*((name, 2) for name in MACRO_NAMES), ("map", 3)}
"""Comprehensions, by name and number of arguments."""
UNSUPPORTED = "?"
"""Appears in `Parser.calls` if the expression uses valid syntax that the library lacks."""


class TooComplex(ValueError):
    """The expression is too long or too deeply nested."""


class BadSyntax(ValueError):
    """The text is not an expression."""

    def __init__(self, offset: int) -> None:
        super().__init__(f"unexpected input at character {offset + 1}")
        self.offset = offset


def tokenize(source: str) -> list[tuple[str, str, int]]:
    """Return each token's kind, text and offset, without spaces and comments."""
    matches = (each for each in TOKEN.finditer(source) if each.lastgroup != "space")
    return [(each.lastgroup or "", each[0], each.start()) for each in matches]


def compile_work(source: str) -> int:
    """Return the work of compiling an expression."""
    if len(source) > RULE_CHARACTERS_MAX:
        return 100
    tokens = [text for _, text, _ in tokenize(source)]
    # A minus sign is ambiguous in the grammar, which makes the library's parser look ahead.
    return 100 + len(source) // 4 + 13 * len(tokens) + 100 * tokens.count("-")


class Node:
    """A node of the syntax tree. A method call has its receiver as its first child."""

    __slots__ = ("children", "height", "kind", "text")

    def __init__(self, kind: str, text: str, *children: Node) -> None:
        self.kind, self.text, self.children = kind, text, children
        self.height: int = 1 + max((child.height for child in children), default=0)
        if self.height > RULE_DEPTH_MAX:
            raise TooComplex(f"expression recursion limit exceeded: {RULE_DEPTH_MAX}")


class Parser:
    """Parses one expression. Raises TooComplex or BadSyntax."""

    def __init__(self, source: str) -> None:
        if len(source) > RULE_CHARACTERS_MAX:
            raise TooComplex(
                "expression code point size exceeds limit: "
                f"size: {len(source)}, limit {RULE_CHARACTERS_MAX}"
            )
        self.calls: list[tuple[int, str]] = []
        """The offset and name of each function call. Comprehensions don't count."""
        tokens = tokenize(source)
        self._tokens = [("end", "", len(source)), *reversed(tokens)]
        """The remaining (kind, text, offset) tokens, in reverse order, so that the next one is last."""
        self.names = frozenset(text.strip("`") for kind, text, _ in tokens if kind == "name")
        self._depth = 0

    def parse(self) -> Node:
        """Return the syntax tree."""
        tree = self._expression()
        self._expect("")
        return tree

    def _peek(self) -> str:
        return self._tokens[-1][1]

    def _accept(self, text: str) -> bool:
        if self._peek() != text:
            return False
        self._tokens.pop()
        return True

    def _expect(self, text: str) -> None:
        if not self._accept(text):
            _, _, offset = self._tokens[-1]
            raise BadSyntax(offset)

    def _skip_optional(self) -> None:
        if self._peek() == "?":
            _, _, offset = self._tokens.pop()
            self.calls.append((offset, UNSUPPORTED))

    def _expression(self) -> Node:
        self._depth += 1
        if self._depth > RULE_BRACKETS_MAX:
            raise TooComplex(f"expression recursion limit exceeded: {RULE_BRACKETS_MAX}")
        node = self._binary(1)
        if self._accept("?"):
            then = self._binary(1)
            self._expect(":")
            node = Node("conditional", "", node, then, self._expression())
        self._depth -= 1
        return node

    def _binary(self, lowest: int) -> Node:
        node = self._unary()
        while (level := PRECEDENCE.get(operator := self._peek(), 0)) >= lowest:
            self._tokens.pop()
            operands = [node, self._binary(level + 1)]
            # The library balances chains of logical operators, so they add little depth.
            while operator in ("&&", "||") and self._accept(operator):
                operands.append(self._binary(level + 1))
            node = Node("operator", operator, *operands)
        return node

    def _unary(self) -> Node:
        operators = []
        while self._peek() in ("!", "-"):
            operators.append(self._tokens.pop()[1])
        node = self._member()
        for operator in operators:
            node = Node("operator", operator, node)
        return node

    def _member(self) -> Node:
        node = self._primary()
        while True:
            if self._accept("."):
                self._skip_optional()
                node = self._name(node)
            elif self._accept("["):
                self._skip_optional()
                node = Node("index", "", node, self._expression())
                self._expect("]")
            elif node.kind in ("name", "select") and self._peek() == "{":
                _, _, offset = self._tokens[-1]
                self.calls.append((offset, UNSUPPORTED))
                node = self._primary()
            else:
                return node

    def _primary(self) -> Node:
        kind, text, _ = self._tokens[-1]
        if kind in ("number", "string"):
            self._tokens.pop()
            return Node("literal", text)
        if self._accept("("):
            node = self._expression()
            self._expect(")")
            return node
        if self._accept("["):
            return Node("list", "", *self._items("]"))
        if self._accept("{"):
            return Node("map", "", *self._items("}"))
        self._accept(".")
        return self._name()

    def _name(self, *receiver: Node) -> Node:
        """Parse a variable, a field, a call or a comprehension."""
        kind, name, offset = self._tokens.pop()
        if kind != "name":
            raise BadSyntax(offset)
        if not self._accept("("):
            return Node("select" if receiver else "name", name, *receiver)
        arguments = self._items(")")
        if receiver and (name, len(arguments)) in MACROS:
            return Node("comprehension", name, *receiver, *arguments)
        self.calls.append((offset, name))
        return Node("call", name, *receiver, *arguments)

    def _items(self, closing: str) -> list[Node]:
        items: list[Node] = []
        while not self._accept(closing):
            if not items and self._accept(","):
                continue
            self._skip_optional()
            items.append(self._expression())
            if closing == "}":
                self._expect(":")
                items.append(self._expression())
            if self._peek() != closing:
                self._expect(",")
        return items
