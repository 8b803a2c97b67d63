"""Pieces turn into YAML and back, and what was typed into the cluster finds its way into the file."""

import json
import re
from itertools import pairwise
from pathlib import Path

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from simulation.formats.yaml_editor import edit_documents
from simulation.formats.yaml_loader import load_values
from simulation.kernel.reasons import Refused
from simulation.lab import commands, queries
from simulation.lab.genesis import Genesis
from simulation.lab.pieces.catalog import HOST, PIECES, REPLICAS, ZONE, ZONE_PRICES, read_dial
from simulation.lab.pieces.drift import save_drift
from simulation.lab.pieces.manifests import Manifests
from simulation.lab.pieces.query import edit_dial
from simulation.scenarios import catalogue
from simulation.scenarios.runner import first_snapshot
from tests.support.engine.workload_buttons import run

pytestmark = pytest.mark.slow
SHOP = (Path(__file__).parents[3] / "week/shop.yaml").read_text()
APPS = ("web", "cart", "pay")
NOTE = re.compile(r"# note \d+")
STYLES = {
    "as it is": lambda text: text,
    "Windows": lambda text: "\ufeff" + text.replace("\n", "\r\n"),
    "kubectl": lambda text: yaml.safe_dump_all(yaml.safe_load_all(text)),
    "wide": lambda text: yaml.safe_dump_all(yaml.safe_load_all(text), indent=4, sort_keys=False),
    "flow": lambda text: yaml.safe_dump_all(yaml.safe_load_all(text), default_flow_style=True),
    "JSON": lambda text: "\n---\n".join(json.dumps(e, indent=1) for e in yaml.safe_load_all(text)),
    "List": lambda text: yaml.safe_dump({"kind": "List", "items": [*yaml.safe_load_all(text)]}),
    "anchors": lambda text: re.sub(
        r"matchLabels: (\{app: \w+\})(.*?labels:) \1",
        r"matchLabels: &labels \1\2 *labels",
        text,
        flags=re.DOTALL,
    ),
}
moves = st.lists(
    st.sampled_from(list(PIECES)).flatmap(
        lambda piece: st.tuples(
            st.just(piece),
            st.sampled_from(APPS),
            st.sampled_from([*PIECES[piece].stops, *([None] * (piece != REPLICAS))]),
        )
    ),
    min_size=1,
    max_size=4,
)
values = st.recursive(
    st.sampled_from([0, 7, True, "on", "a: b", "x # y", "two\nlines\n", "한글", "", "1.0", "web"]),
    lambda inner: (
        st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from("abc"), inner, max_size=3)
    ),
    max_leaves=8,
)
documents = st.lists(st.dictionaries(st.sampled_from("abc"), values, min_size=1), max_size=3)


def with_notes(text, seed):
    """Add a comment of its own above some lines, and at the end of others."""
    lines = text.splitlines(keepends=True)
    for n in range(seed % 5 + 1, len(lines), 5):
        body = lines[n].rstrip("\r\n")
        end = lines[n][len(body) :] or "\n"
        lines[n] = f"{body}  # note {n}{end}" if n % 2 else f"# note {n}{end}{lines[n]}"
    return "".join(lines)


def read_dials(text):
    file = Manifests(load_values(text))
    return {
        (piece, app): read_dial(file, piece, file.find(app, "Deployment"))
        for piece in PIECES
        for app in APPS
    }


@settings(max_examples=20)
@given(st.sampled_from(list(STYLES)), st.integers(0, 4), moves)
def test_a_dial_reads_back_as_it_was_set_and_loses_no_comment_or_field(style, seed, moves):
    edited = SHOP.replace("ports: [{containerPort: 8080}]", "env: [{name: A, value: '#1'}]")
    text = with_notes(STYLES[style](edited), seed)
    notes, expected = sorted(NOTE.findall(text)), read_dials(text)
    services = Manifests(load_values(text)).of_kind("Service", "Ingress")

    for piece, app, value in moves:
        text = edit_dial(text, piece, [app], value).text
        expected[piece, app] = value

    file = Manifests(load_values(text))
    assert read_dials(text) == expected
    assert sorted(NOTE.findall(text)) == notes
    assert file.of_kind("Service", "Ingress") == services
    for app in file.of_kind("Deployment"):
        [container] = app["spec"]["template"]["spec"]["containers"]
        assert container["env"] == [{"name": "A", "value": "#1"}]
        assert container["resources"] == {"requests": {"cpu": "400m"}, "limits": {"cpu": "520m"}}


@settings(max_examples=150)
@given(documents, documents, st.sampled_from([None, False]), st.integers(0, 4))
def test_any_edit_of_any_file_gives_the_new_values_and_keeps_its_comments(old, new, flow, seed):
    text = yaml.safe_dump_all(old, default_flow_style=flow, allow_unicode=True)
    if "two" not in text:
        text = with_notes(text, seed)

    edited = edit_documents(text, [*new, *[None] * (len(old) - len(new))])

    assert [each for each in load_values(edited) if each is not None] == new
    assert sorted(NOTE.findall(edited)) == sorted(NOTE.findall(text))


@pytest.mark.parametrize("piece", ["spread", "probe", "budget", "pre-stop"])
def test_taking_a_piece_off_again_leaves_the_file_as_it_was(piece):
    text = with_notes(SHOP, 0)

    added = edit_dial(text, piece, ["web"], PIECES[piece].initial).text

    assert added != text
    assert edit_dial(added, piece, ["web"], None).text == text


@pytest.mark.parametrize("language", ["en", "ko"])
def test_a_zone_rule_comes_and_goes_with_a_comment_that_states_its_price(language):
    text, price = with_notes(SHOP, 0), ZONE_PRICES[language]

    one = edit_dial(text, "spread", ["web"], ZONE, language).text
    both = edit_dial(one, "spread", ["web", "cart"], ZONE, language).text

    lines = [each.strip() for each in both.splitlines()]
    assert [b for a, b in pairwise(lines) if a == price] == ["minDomains: 2"] * 2
    assert edit_dial(both, "spread", ["cart"], None, language).text == one
    assert price not in edit_dial(one, "spread", ["web"], HOST).text
    assert edit_dial(one, "spread", ["web"], None).text == text


@pytest.fixture
def lab():
    lab = first_snapshot(Genesis(1, "empty", catalogue.content_of("empty"), 0)).thaw()
    lab.world.outside.files["shop.yaml"] = f"# Our shop\n{SHOP}"
    run(lab, "kubectl apply -f shop.yaml")
    return lab


def ask(lab, ask="pieces", **fields):
    return queries.answer(lab, {"ask": ask, "file": "shop.yaml", **fields})


def turn(lab, piece, app, value):
    save, *others = ask(lab, "turn-dial", piece=piece, apps=[app], value=value)["commands"]
    lab.submit(commands.parse(save), f"save {lab.now}", "somebody")
    for command in others:
        run(lab, command, seconds=2)


def test_every_piece_reaches_the_cluster_and_leaves_no_drift(lab):
    for name, piece in PIECES.items():
        turn(lab, name, "web", piece.stops[-1])

    reading = ask(lab)
    lines = reading["text"].splitlines()
    assert reading["drift"] == []
    for name, dial in reading["apps"]["web"].items():
        assert dial["value"] == dial["applied"] == PIECES[name].stops[-1]
        assert dial["lines"][0] <= dial["dial_line"] <= dial["lines"][1]
    assert lines[reading["apps"]["web"]["spread"]["dial_line"] - 1].endswith(ZONE)

    turn(lab, "autoscaler", "web", None)
    assert not lab.world.store.list("HorizontalPodAutoscaler")


def test_no_dial_takes_back_the_pods_that_an_autoscaler_added(lab):
    def replicas():
        return lab.world.store.get("Deployment", "default/web").spec.replicas

    turn(lab, "autoscaler", "web", 50)
    assert replicas() == 2
    run(lab, "kubectl scale deployment web --replicas=5", seconds=1)

    turn(lab, "budget", "web", 1)

    assert replicas() == 5


def test_a_dial_leaves_alone_what_was_typed_into_another_app(lab):
    run(lab, "kubectl scale deployment cart --replicas=3")

    turn(lab, REPLICAS, "pay", 2)

    change = {"object": "Deployment/cart", "field": "replicas", "file": 2, "cluster": 3}
    assert ask(lab)["drift"] == [change]


def test_typed_changes_are_saved_without_defaults_or_a_controllers_changes(lab):
    for line in (
        "kubectl autoscale deployment web --cpu=50% --min=4 --max=8",
        "kubectl scale deployment pay --replicas=2",
        "kubectl set env deployment/cart MODE=fast",
        "kubectl rollout restart deployment/web",
        "kubectl create deployment spare --image=nginx",
        "kubectl run debug --image=nginx",
        "kubectl delete ingress pay",
    ):
        run(lab, line)

    text = lab.world.outside.files["shop.yaml"] = save_drift(lab.world, ask(lab)["text"])

    file = Manifests(load_values(text))
    assert lab.world.store.get("Deployment", "default/web").spec.replicas == 4
    assert [file.find_app(each)["spec"].get("replicas") for each in APPS] == [None, 2, 2]
    assert text.startswith("# Our shop\n") and "MODE" in text and "minReplicas: 4" in text
    assert file.find("spare", "Deployment") and not file.find("pay", "Ingress")
    assert not re.search("debug|restartedAt|revisionHistoryLimit|imagePullPolicy", text)
    assert ask(lab)["drift"] == []


@pytest.mark.parametrize(
    ("text", "fields", "key"),
    [
        ("a: [\n\n", {}, "piece-invalid-file"),
        (SHOP, {"apps": ["db"]}, "piece-no-app"),
        (SHOP, {"value": "many"}, "command-malformed"),
        (SHOP, {"piece": "magic"}, "command-malformed"),
        ("{kind: Deployment, metadata: {name: web}, spec: 3}", {}, "piece-no-app"),
    ],
)
def test_a_dial_that_cant_be_turned_says_why(lab, text, fields, key):
    lab.world.outside.files["shop.yaml"] = text

    with pytest.raises(Refused) as refusal:
        ask(lab, "turn-dial", **{"piece": "probe", "apps": ["web"], "value": 5} | fields)

    assert refusal.value.reason.key == key


def test_a_file_ten_times_the_size_still_has_its_dials(lab):
    lab.world.outside.files["shop.yaml"] = "---\n".join(
        [SHOP, *(SHOP.replace("name: ", f"name: copy{n}-") for n in range(9))]
    )

    turn_dial = ask(lab, "turn-dial", piece="probe", apps=["web"], value=5)

    assert ask(lab)["apps"]["cart"]["probe"]["value"] == 5
    assert turn_dial["commands"][-1]["files"]["shop.yaml"].count("kind:") == 1


def test_protected_work_gets_no_pieces(lab):
    lab.sessions.state.is_protected = True

    with pytest.raises(Refused, match="homework-no-diagnosis"):
        ask(lab)
