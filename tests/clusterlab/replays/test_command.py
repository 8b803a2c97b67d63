"""`clusterlab replay`, which must not use the database."""

import pytest
from django.core.management import CommandError, call_command

from simulation.replay.recorder import ReplayRecorder
from tests.support.server.replay_pages import commands, endings, output, unpack

pytestmark = pytest.mark.slow
ROLLOUT = """# show.ko: 새 버전을 배포해요.
kubectl set image deployment/web web=shop.local/web:1.5
wait 2m
kubectl set image deployment/web web=shop.local/wbe:1.6
wait 30s
kubectl rollout undo deployment/web
wait 1m
"""


@pytest.fixture
def record(tmp_path):
    def run(text, language="en"):
        script, file = tmp_path / "demo.txt", tmp_path / "demo.html"
        script.write_text(text, "utf-8")
        call_command("replay", script, "-o", file, "--lang", language)
        return file.read_text("utf-8")

    return run


def test_a_busy_ten_minute_demo_in_korean_fits_in_1600_kilobytes(record):
    html = record(f"{ROLLOUT}power-off worker-3\nwait 7m\nkubectl get pods -A", "ko")
    # The eight close-ups are about 240 kB of the player.
    assert len(html.encode()) < 1_600_000
    for notice in ("Apache License", "Jason Miller", "Kil Hyung-jin", "JetBrains Mono Project"):
        assert notice in html
    assert "Permission is hereby granted" in html and "SIL OPEN FONT LICENSE" in html
    replay = unpack(html)
    story = endings(replay)[-1]["story"].values()
    times = {at for chapter in replay["chapters"] for at, _ in chapter["frames"]}
    notable = {row["at"] for row in story if row["notable"] and row["at"] > min(times)}
    assert len(notable) > 5 and notable <= times


def test_idle_time_is_skipped_and_the_file_is_reproducible(record):
    text = "wait 20m\nkubectl get nodes\nwait 20m"
    html = record(text)
    assert [len(each["frames"]) for each in unpack(html)["chapters"]] == [2, 2]
    assert record(text) == html


def test_each_choice_powers_off_its_own_worker(record):
    replay = unpack(record("# choose: worker-1 worker-2 worker-4\npower-off worker-3\nwait 1s"))
    for node in ("worker-1", "worker-2", "worker-3", "worker-4"):
        machines = endings(replay, node)[1]["machine"]
        assert [name for name, row in machines.items() if row["power"] == "off"] == [node]


def test_a_paused_cue_sheet_that_returns_to_a_bookmark_starts_a_chapter(record):
    cues = "cue\nwait 1s\ncue\nbookmark calm\npower-off worker-3\nwait 0s\ncue\nrevisit calm\n"
    powers = [each["machine"]["worker-3"]["power"] for each in endings(unpack(record(cues)))]
    assert powers == ["on", "off", "on"]


def test_a_cue_sheet_changes_labs_and_close_ups_with_its_scenes(record):
    servers = "scene a\nscenario servers\ncue\nowner Hi!\ncue\nzoom Machine server-a\nshow One\n"
    cluster = "scene b\ncue\nshow Two\ncue\nzoom Service cart\npwd\nls\ncue\nzoom out\n"
    replay = unpack(record(servers + cluster))
    chapters, cart = replay["chapters"], ["Service", "default/cart"]
    assert [each["close_up"] for each in chapters] == [
        None,
        ["Machine", "server-a"],
        None,
        cart,
        cart,
        None,
    ]
    assert [each["caption"].get("en") for each in chapters[:3]] == ["Owner: “Hi!”", "One", "Two"]
    assert ["worker-1" in each["machine"] for each in endings(replay)[:3]] == [False, False, True]


def test_a_cue_sheet_keeps_its_captions_and_output_but_not_its_notes(record):
    cue = "note Private\nshow Watch pay.\nkubectl scale deploy pay --replicas=2\nwait 40s"
    replay = unpack(record(f"# scenario: default\ncue\ncue\n{cue}\ncue\nkubectl get deploy pay\n"))
    _, scale, get = replay["chapters"]
    assert commands(replay) == ["kubectl scale deploy pay --replicas=2", "kubectl get deploy pay"]
    assert [*scale["caption"].values(), output(scale)] == [
        "Watch pay.",
        "deployment.apps/pay scaled",
    ]
    assert "2/2" in output(get) and "Private" not in str(replay)


def test_comments_work_in_any_case_on_several_lines_and_at_the_end(record, capsys):
    html = record("# Title: Demo\n# Show: One,\n# show : two.\npwd\n# note: x\n# show: Done.")
    captions = [each["caption"].get("en") for each in unpack(html)["chapters"]]
    assert captions == [None, "One, two.", "Done."] and "<title>Demo" in html
    assert capsys.readouterr().err == ""


def test_comments_that_have_no_effect_are_reported_with_their_lines(record, capsys):
    record("# show.kr: 하나\n\n# shwo: One\npwd\n# title: Late")
    language, typo, late = capsys.readouterr().err.splitlines()
    assert 'demo.txt:1: warning: "kr" isn' in language
    assert ":3: " in typo and '"# show:"' in typo and ":5: " in late


def test_a_cue_sheet_finds_a_yml_file_and_warns_about_a_missing_one(record, tmp_path, capsys):
    (tmp_path / "b.yml").write_text("{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}")
    html = record("# scenario: default\ncue\nkubectl apply -f b.yml\ncue\nkubectl apply -f c.yml")
    assert output(unpack(html)["chapters"][1]) == "configmap/b created"
    (warning,) = capsys.readouterr().err.splitlines()
    assert "demo.txt:5: warning" in warning and "c.yml" in warning


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("wait 1s\npower-off nowhere", "demo.txt:2: .*nowhere"),
        ("# choose: worker-1\nwait 1s", "demo.txt:2: .*just before a power-off"),
        ("# scenario: default\ncue\nfrobnicate", "demo.txt:3: .*frobnicate"),
    ],
)
def test_a_mistake_is_reported_and_writes_no_file(record, tmp_path, text, message):
    with pytest.raises(CommandError, match=message):
        record(text)
    assert not (tmp_path / "demo.html").exists()


@pytest.mark.parametrize(
    ("text", "limit"),
    [
        ("pwd\n" * 600, "600 actions"),
        ("# scenario: default\n" + ("cue\n" + "pwd\n" * 6) * 100, "600 actions"),
        ("wait 13h\nwait 12h", "24 hours"),
        ("# choose: worker-2\npower-off worker-1\nwait 13h", "24 hours"),
    ],
    ids=["actions", "cues", "hours", "choices"],
)
def test_a_long_script_is_refused_before_it_is_played(record, monkeypatch, text, limit):
    monkeypatch.delattr(ReplayRecorder, "take_frame")
    with pytest.raises(CommandError, match=f"the limit of {limit}"):
        record(text)
