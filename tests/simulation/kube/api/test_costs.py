"""Cost limits for CEL rules, schemas and patches."""

import json
from typing import Any

import pytest

from simulation.kernel.budget import Budget, BudgetExceeded, use_budget
from simulation.kernel.reasons import Reason
from simulation.kube.api.patches import field_sets
from simulation.kube.api.patches.json_patch import apply_json_patch
from simulation.kube.api.patches.strategic_merge import apply_strategic_patch
from simulation.kube.api.registry.dispatch import commit
from simulation.kube.api.registry.write_budget import TOO_COSTLY
from simulation.kube.api.schema import cel_rules, structural
from simulation.kube.store.writes import Patch, Write
from simulation.lab.lab import Lab
from tests.support.engine.custom_resources import CRD, applied, cron_tab
from tests.support.engine.terminals import a_lab, typed

OVER_LIMIT = "no further validation rules will be run due to call cost exceeds limit for"
VALUE = {"s": "a" * 1_000, "l": list(range(500)), "p": "(a{999}){999}"}


def errors(rule: str, value: Any, **schema: Any) -> str:
    found = cel_rules.validate_rules({cel_rules.VALIDATIONS_KEY: [{"rule": rule}], **schema}, value)
    return "\n".join(text for _, text in found)


def grown(step: str, times: int, seed: str = "self.s") -> str:
    return f"[{seed}]{f'.map(x, {step})' * times}.size() > 0"


# Each is just large enough to be refused, so a broken estimator fails the test and not the machine.
@pytest.mark.parametrize(
    "rule",
    [
        grown("x + x + x + x", 8),
        grown("x + x", 11, "self.l"),
        grown("[x, x]", 16),
        grown("{1: x, 2: x}", 16),
        grown("true ? dyn(x) + {'a': x}.a : ''", 16),
        grown("[x + x].max()", 16),
        grown("[[[[[[[[[[x]]]]]]]]]]", 11),
        grown("x.replace('a', self.s).replace('a', 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaa')", 1),
        grown("x.split('').join(x).split('')", 1),
        "self.l.all(a, self.l.all(b, [1, 2, 3, 4].all(c, true)))",
        "self.l.map(a, self.s + self.s).size() > 0",
        "self.s.matches(self.p) || true",
        "self.l.all(a, !self.s.matches('[ab]{900}c'))",
    ],
)
def test_a_costly_rule_makes_the_object_invalid(rule: str):
    assert errors(rule, VALUE).endswith(f"{OVER_LIMIT} rule: {rule}")


def test_the_cost_follows_the_size_of_the_object():
    unique = "self.all(a, self.exists_one(b, a == b))"

    assert errors(unique, list(range(100))) == ""
    assert OVER_LIMIT in errors(unique, list(range(1_000)))


def test_a_gateway_with_the_most_listeners_allowed_is_validated():
    rule = (
        "self.all(l1, self.exists_one(l2, l1.port == l2.port && l1.protocol == l2.protocol && "
        "(has(l1.hostname) && has(l2.hostname) ? l1.hostname == l2.hostname : "
        "!has(l1.hostname) && !has(l2.hostname))))"
    )
    listener = {
        "port": 443,
        "protocol": "HTTPS",
        "allowedRoutes": {"namespaces": {"from": "Same"}},
        "tls": {"mode": "Terminate", "certificateRefs": [{"kind": "Secret", "name": "shop-tls"}]},
    }
    listeners = [{**listener, "name": f"l{n}", "hostname": f"{n}.example.com"} for n in range(64)]

    assert errors(rule, listeners) == ""
    assert "failed rule" in errors(rule, [*listeners[1:], listeners[1]])


def test_a_costly_message_expression_is_reported():
    rule = {"rule": "false", "messageExpression": grown("x + x + x + x", 8)}

    [(_, text)] = cel_rules.validate_rules({cel_rules.VALIDATIONS_KEY: [rule]}, VALUE)

    assert f"{OVER_LIMIT} messageExpression" in text


def test_the_rules_of_one_object_share_a_budget_and_report_it_once():
    cheap_at_run_time = "self.exists(a, self.exists(b, true))"
    schema = {"items": {cel_rules.VALIDATIONS_KEY: [{"rule": cheap_at_run_time}]}}

    [(_, text)] = cel_rules.validate_rules(schema, [list(range(200))] * 100)

    assert "validation failed due to running out of cost budget" in text


def test_a_cached_rule_is_charged_like_a_new_one():
    budgets = Budget(), Budget()
    for budget in budgets:
        with use_budget(budget):
            errors("self.matches('^only-in-this-test$')", "a")

    assert budgets[0].left == budgets[1].left < Budget().left


@pytest.mark.parametrize(
    "rule", ["(" * 40 + "true" + ")" * 40, "self" + ".a" * 1_900, "1+" * 1_900, "1||" * 2_000 + "1"]
)
def test_a_rule_that_is_too_deep_or_long_is_refused(rule: str):
    assert "limit" in cel_rules.syntax_error(rule)
    assert "rule compile error" in errors(rule, {})


@pytest.mark.parametrize(
    ("rule", "value", "sort", "expected"),
    [
        ("self.size() <= 5 && size(self) == 3", "김민준", "string", ""),
        ("self == 'size(a)' // size(", "size(a)", "string", ""),
        ("bool(self)", "false", "string", "failed rule"),
        ("self * 2.0 < 1.0", 3, "number", "failed rule"),
        ("self * 2 < 1", 3.0, "integer", "failed rule"),
        ("self * self > 0", 2**40, "integer", "integer overflow evaluating rule"),
        ("self.min() > 1", [1, 2], "array", "failed rule"),
        (r"self.matches(r'^[\w-.]+$')", "김", "string", "failed rule"),
    ],
)
def test_rules_follow_the_language_definition(rule: str, value: Any, sort: str, expected: str):
    found = errors(rule, value, type=sort)

    assert expected in found if expected else found == ""


@pytest.mark.parametrize(
    ("pattern", "text", "expected"),
    [
        ("^[A-Za-z0-9+/]*$", "a" * 50_000 + "!", "should match"),
        ("^[a-z]{1,253}([.][a-z]{1,253})*$", "A", "should match"),
        ("^[[a]{$", "b", "should match"),
        ("(?:(?:(?:){999}){999}){999}", "a", "exceeds the cost limit"),
        ("[ab]*a[ab]{200}c", "ab" * 50_000, "exceeds the cost limit"),
    ],
    ids=range(5),
)
def test_a_large_pattern_or_value_never_passes_unchecked(pattern: str, text: str, expected: str):
    [(_, error)] = structural.validate_value({"pattern": pattern}, text, "spec")

    assert expected in error


def nested_defaults(levels: int) -> dict[str, Any]:
    inner = nested_defaults(levels - 1) if levels else {"type": "object"}
    return {"properties": {"a": {"default": [{}] * 8, "items": inner}}}


WIDE = {f"k{n}": n for n in range(2_000)}
PREPEND = {"op": "add", "path": "/0", "value": 1}
SAME_CONTAINER = [{"name": "a", "env": [{"name": name}]} for name in list(WIDE)[:500]]
EXPLOSIONS = {
    "oneOf": lambda: structural.validate_value({"items": {"oneOf": [{}] * 300}}, [1] * 300),
    "messages": lambda: structural.validate_value({"items": {"enum": ["a" * 9_000]}}, ["b"] * 300),
    "nested defaults": lambda: structural.prune_and_default(nested_defaults(5), {}),
    "long defaults": lambda: structural.prune_and_default(
        {"items": {"properties": {"a": {"default": "a" * 9_000}}}}, [{}] * 300
    ),
    "JSON patch": lambda: apply_json_patch([1] * 20_000, [PREPEND] * 300),
    "strategic merge": lambda: apply_strategic_patch("PodSpec", {}, {"containers": SAME_CONTAINER}),
    "conflicts": lambda: [
        field_sets.format_field_path((f"f:{'a' * 9_000}", name)) for name in ["f:a"] * 300
    ],
}


@pytest.mark.parametrize("name", EXPLOSIONS)
def test_work_that_multiplies_is_charged(name: str):
    with pytest.raises(BudgetExceeded), use_budget(Budget(100_000)):
        EXPLOSIONS[name]()


def test_a_json_patch_cannot_nest_without_limit():
    deeper = {"op": "copy", "from": "", "path": "/a"}

    with pytest.raises(ValueError, match="nested too deeply"):
        apply_json_patch({}, [deeper] * 100)


def lab_with_field(schema: dict[str, Any]) -> Lab:
    lab = a_lab()
    colour = "colour: {type: string, enum: [red, blue]}"
    assert applied(lab, CRD.replace(colour, f"extra: {json.dumps(schema)}")).status == 0
    return lab


def test_kubectl_prints_one_error_for_a_doubling_rule():
    rules = [{"rule": grown("x+x+x+x", 13, "self")}] * 2
    lab = lab_with_field({"type": "string", cel_rules.VALIDATIONS_KEY: rules})

    assert applied(lab, cron_tab(extra="a")).stderr.count(OVER_LIMIT) == 1
    assert typed(lab, "kubectl get ct nightly").status == 1


def test_the_api_server_refuses_a_patch_that_exceeds_its_budget():
    item = {"type": "object", "properties": {"a": {"type": "string", "default": "a" * 50_000}}}
    lab = lab_with_field({"type": "array", "items": item})
    applied(lab, cron_tab())
    [live] = lab.world.store.list("CronTab")
    patch = Patch("merge", {"spec": {"extra": [{}] * 100}})

    result = commit(
        lab.world, Write("patch", live, Reason("written-as-asked"), patch=patch), "", ()
    )

    assert result == TOO_COSTLY
    assert lab.world.store.list("CronTab") == [live]


def test_an_invalid_update_of_a_spec_that_is_a_list_gets_an_ordinary_error():
    lab = a_lab()
    head, _ = CRD.split("            type: object\n            required")
    applied(lab, f"{head}            {{type: array, items: {{type: integer, minimum: 1}}}}")
    applied(lab, json.dumps({**json.loads(cron_tab()), "spec": [1]}))

    result = typed(lab, """kubectl patch ct nightly --type=merge -p '{"spec":[0]}'""")

    assert "should be greater than or equal to 1" in result.stderr
