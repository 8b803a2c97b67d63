"""Composes CRDs, objects and patches from doubling, nesting and looping parts, as terminal lines.

A line is short, so large values are written as jq programs.
"""

import json
from collections.abc import Callable
from random import Random
from typing import Any

SEEDS = ("self.s", "self.l", "self", "self.m", "'가😀'", "[self.s]", "self.s.split('')", "b'a'")
GROWTH = (
    *("x+x", "x+x+x+x", "[x,x]", "[x,x,x,x]", "{1:x,2:x}", "[[[[[[x]]]]]]", "dyn(x)+dyn(x)"),
    *("x.replace('',x)", "x.replace('a','aaaaaaaa')", "x.split('').join(x)", "[x,x].join(x)"),
    *("self.l.map(y,x)", "x.map(y,x)", "x.filter(y,true)+x", "true?x+x:x", "string(x)+string(x)"),
    *("{'a':x+x}.a", "[x+x][0]", "[x+x].max()", "(x+x).trim()", "(x+x).upperAscii()"),
)
USES = ("size(%s)>0", "%s==self", "%s in self.l", "%s", "%s.matches(self.s)", "self.s.matches(%s)")
LOOPS = (
    *("self.l.all(i,%s)", "!self.l.exists(i,!(%s))", "self.l.exists_one(i,%s)", "self.m.all(k,%s)"),
    *("self.l.map(i,%s).size()>0", "self.l.filter(i,%s)!=[]", "[1,2,3,4,5,6,7,8].all(i,%s)"),
    *("self.s.split('').all(c,%s)", "(%s||true)"),
)
BODIES = (
    *("true", "self==self", "self.l.size()>0", "self.l+self.l!=[]", "self.s.contains('b')||true"),
    *("size(1)>0", "1/0>0", "9223372036854775807+1>0", "self.l.isSorted()", "self.l.sum()>=0"),
)
PATTERNS = (
    *("(a|a)*b", "(a{100}){100}", "((a{999}){999}){999}", "(?:(?:(?:){999}){999}){999}", ".{999}"),
    *(r"\pL{200}", r"(?i)[\x{0}-\x{10FFFF}]", r"\w{50}", "[ab]*a[ab]{200}c", "(.*)*", "^a+$"),
    *("a" + "{1}" * 300, "(" * 300 + ")" * 300, "(?x)a{ 999 }{ 999 }"),
)
NESTS = (
    *(("(", "true", ")"), ("[", "1", "]"), ("!", "true", ""), ("1+", "1", ""), ("", "self", ".a")),
    *(("", "self", "[0]"), ("1?1:", "1", ""), ("{1:", "1", "}"), ("dyn(", "1", ")"), ("(", "", "")),
    *(("[1].all(x,", "true", ")"), ("-1,", "", ""), ("", "self", ".size()"), ("1||", "1", "")),
)
COUNTS = (1, 30, 400, 3_000, 20_000)


def jq(program: str) -> str:
    """Return a placeholder for the value of a jq program."""
    return f"<<{program}>>"


def _printed(value: Any) -> str:
    """Return a command that prints a value as JSON."""
    parts = json.dumps(value, ensure_ascii=False).replace('>>"', '"<<').split('"<<')
    parts[1::2] = ["(" + json.loads(f'"{each}"') + ")" for each in parts[1::2]]
    program = "".join(parts).replace("'", "'\\''")
    return f"jq -nc '{program}'"


def _apply(value: Any, flags: str = "--server-side") -> str:
    return f"{_printed(value)} | kubectl apply {flags} -f -"


def _patch(target: str, kind: str, body: Any) -> str:
    return f"{_printed(body)} > p.json; kubectl patch {target} --type={kind} --patch-file=p.json"


def _text(length: int) -> str:
    """Return a jq program for a string of about this length."""
    return f'([range({max(1, length // 20)})|"{"a" * min(length, 20)}"]|join(""))'


def _times(count: int, value: Any) -> str:
    return jq(f"[range({count})|{json.dumps(value)}]")


def _custom(random: Random, schema: dict[str, Any], spec: Any) -> tuple[str, ...]:
    """Define a kind, then create an object of it, or patch one so that the server validates it."""
    root = {"type": "object", "properties": {"spec": schema}}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": root}}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "ts.a.example"},
        "spec": {
            "group": "a.example",
            "scope": "Namespaced",
            "names": {"plural": "ts", "kind": "T"},
            "versions": [version],
        },
    }
    head = {"apiVersion": "a.example/v1", "kind": "T", "metadata": {"name": "t"}}
    if random.random() < 0.5:
        return _apply(definition), _apply({**head, "spec": spec})
    return _apply(definition), _apply(head), _patch("ts t", "merge", {"spec": spec})


def _rule(random: Random) -> str:
    if random.random() < 0.15:
        opening, middle, closing = random.choice(NESTS)
        depth = random.choice((20, 90, 300))
        return opening * depth + middle + closing * depth
    steps = random.choices(random.sample(GROWTH, 2), k=random.choice((1, 4, 9, 14, 30)))
    grown = f"[{random.choice(SEEDS)}]" + "".join(f".map(x,{each})" for each in steps) + "[0]"
    match = f"self.s.matches(r'{random.choice(PATTERNS)}')"
    rule = random.choice((random.choice(USES) % grown, random.choice(BODIES), match))
    for _ in range(random.choice((0, 0, 1, 1, 2, 6))):
        rule = random.choice(LOOPS) % rule
    return rule


def _rules(random: Random) -> tuple[str, ...]:
    text = _rule(random)
    rule = random.choice(
        ({"rule": text}, {"rule": text}, {"rule": "false", "messageExpression": text})
    )
    schema = {
        "x-kubernetes-preserve-unknown-fields": True,
        "x-kubernetes-validations": _times(random.choice((1, 1, 100)), rule),
    }
    length, count = random.choice(COUNTS), random.choice(COUNTS[:4])
    spec = f'{{s:{_text(length)},l:[range({count})],m:([range({count})|{{key:"k\\(.)",value:{{a:.}}}}]|from_entries)}}'
    if random.random() < 0.7:
        return _custom(random, schema, jq(spec))
    items = max(1, min(100_000 // length, 5_000 // count))
    return _custom(
        random, {"type": "array", "items": schema}, jq(f"{spec} as $x|[range({items})|$x]")
    )


def _schemas(random: Random) -> tuple[str, ...]:
    count, width = random.choice(COUNTS), random.choice(COUNTS[:4])
    long = jq(_text(width * 50))
    nested: dict[str, Any] = {"type": "object"}
    for _ in range(random.choice((2, 6, 12))):
        field = {"type": "array", "default": _times(8, {}), "items": nested}
        nested = {"type": "object", "properties": {"a": field}}
    names = f'[range({width})|{{key:"k\\(.)",value:{{type:"integer",default:1}}}}]|from_entries'
    schema, item = random.choice(
        (
            ({"pattern": random.choice(PATTERNS)}, "ab" * max(1, 2_000 // count)),
            ({random.choice(("oneOf", "allOf", "anyOf")): _times(width, {"minimum": 2})}, 1),
            ({"allOf": _times(width, {"not": {"pattern": "^a+$"}})}, "b"),
            ({"enum": jq(f"[range({width})|[.]]")}, [-1]),
            ({"enum": [long]}, "b"),
            ({"required": jq(f'[range({width})|"k\\(.)"]')}, {}),
            ({"properties": {"a": {"type": "string", "default": long}}}, {}),
            ({"properties": jq(names)}, {}),
            ({"x-kubernetes-validations": [{"rule": "false", "message": long}]}, 1),
            ({"x-kubernetes-validations": jq(f'[range({width})|{{rule:"self<\\(.)+2"}}]')}, 1),
            (nested, {}),
        )
    )
    schema = {"x-kubernetes-preserve-unknown-fields": True, **schema}
    return _custom(random, {"type": "array", "items": schema}, _times(count, item))


def _json_patches(random: Random) -> tuple[str, ...]:
    deep = "/spec" + "/a" * 25
    operations = (
        {"op": "copy", "from": "/spec", "path": "/spec/l/-"},
        {"op": "copy", "from": "/spec/l", "path": "/spec/l/0"},
        {"op": "copy", "from": "/spec", "path": "/spec/a"},
        {"op": "copy", "from": "/spec/a", "path": deep},
        {"op": "add", "path": "/spec/l/0", "value": 1},
        {"op": "move", "from": "/spec/l/0", "path": "/spec/l/-"},
    )
    spec = {"l": _times(random.choice(COUNTS), 1), "a": jq("reduce range(26) as $i (1;{a:.})")}
    lines = _custom(random, {"x-kubernetes-preserve-unknown-fields": True}, spec)
    patch = _patch(
        "ts t", "json", _times(random.choice((3, 8, 60, 5_000)), random.choice(operations))
    )
    return *lines, patch, patch


def _wide_objects(random: Random) -> tuple[str, ...]:
    count, depth, name = random.choice(COUNTS), random.choice((1, 50)), random.choice((1, 2_000))
    wide = f'[range({count})|{{key:"k\\(.)",value:%d}}]|from_entries'
    spec = f"{_text(name)} as $k|reduce range({depth}) as $i ({wide};{{($k):.}})"
    schema = random.choice(({"x-kubernetes-preserve-unknown-fields": True}, {"type": "object"}))
    other = {
        "apiVersion": "a.example/v1",
        "kind": "T",
        "metadata": {"name": "t"},
        "spec": jq(spec % 2),
    }
    flags = random.choice(("", "--field-manager=b", "--field-manager=b --force-conflicts"))
    return *_custom(random, schema, jq(spec % 1)), _apply(other, f"--server-side {flags}")


def _big_lists(random: Random) -> tuple[str, ...]:
    count = random.choice((400, 3_000, 9_000))

    def each(item: str) -> str:
        return jq(f"[range({count})|{item}]")

    container = random.choice(
        (
            {"env": each('{name:"e\\(.)"}')},
            {"env": each('{name:"e"}')},
            {"ports": each("{containerPort:(.+1),hostPort:(.+1)}")},
            {"volumeMounts": each('{name:"v\\(.)",mountPath:"/\\(.)"}')},
            {"$setElementOrder/env": each("{name:[.]}"), "env": []},
            {"$retainKeys": each("tostring")},
        )
    )
    pod = random.choice(
        (
            {"containers": [{"name": "web", "image": "nginx", **container}]},
            {"containers": [{"name": "web", "image": "nginx", **container}]},
            {"containers": each('{name:"web",image:"a",env:[{name:"e\\(.)"}]}')},
            {"containers": each('{name:"c\\(.)",image:"a"}')},
            {"volumes": each('{name:"v\\(.)"}')},
            {"tolerations": each('{key:"k\\(.)"}')},
        )
    )
    body = random.choice(
        (
            {"spec": {"template": {"spec": pod}}},
            {"spec": {"template": {"spec": pod}}},
            {"spec": jq(f'[range({count})|{{key:"k\\(.)",value:1}}]|from_entries')},
            {"metadata": {"finalizers": each('"a.b/\\(.)"')}},
        )
    )
    if random.random() < 0.5:
        line = _patch("deploy web", "strategic", body)
    else:
        meta = {"name": "web", **body.get("metadata", {})}
        manifest = {"apiVersion": "apps/v1", "kind": "Deployment", **body, "metadata": meta}
        line = _apply(manifest, random.choice(("", "--server-side --force-conflicts")))
    return line, line


COMPOSERS: tuple[Callable[[Random], tuple[str, ...]], ...] = (
    *(_rules, _rules, _rules, _rules, _schemas, _schemas),
    *(_json_patches, _wide_objects, _big_lists, _big_lists),
)


def compose(random: Random) -> tuple[str, ...]:
    """Return lines to type in order."""
    return random.choice(COMPOSERS)(random)
