"""Dropping a replay's chapters, and rewording their captions."""

from itertools import combinations
from pathlib import Path

import pytest

from clusterlab.replays import packer
from clusterlab.replays.models import StoredReplay
from tests.support.server.replay_pages import commands, endings, unpack

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def edit(demo, kept, **fields):
    boxes = {f"keep-{number}": "on" for number in kept}
    return demo.manage(**{"title": "Demo", "edits_chapters": "", "save": ""} | boxes | fields)


def download(demo):
    return unpack(demo.client.get(f"{demo.url}/file").text)


def test_whichever_chapters_are_dropped_their_text_leaves_and_their_effects_remain(demo):
    demo.run("sleep 5; echo late $((6*7))")
    demo.run("kubectl scale deploy pay --replicas=0")
    demo.do("power-off", node="worker-1")
    texts = {
        1: ["sleep 5", "late 42"],
        2: ["--replicas=0", "pay scaled"],
        3: ["power-off worker-1"],
    }
    original = demo.record()
    assert all(text in str(original) for each in texts.values() for text in each)

    for dropped in (each for count in (3, 2, 1, 0) for each in combinations(texts, count)):
        edit(demo, {0, *texts} - set(dropped))
        replay = download(demo)
        assert endings(replay) == endings(original)
        assert [text for each in dropped for text in texts[each] if text in str(replay)] == []
        assert all(texts[each][0] in str(commands(replay)) for each in texts.keys() - dropped)

    assert replay == original


def test_dropping_a_look_at_an_outage_keeps_the_rest_of_its_story(demo):
    demo.do("power-off", node="worker-3")
    demo.read("kubectl get nodes")
    demo.do("save-file", 5, name="notes", text="")
    demo.do("save-file", 60, name="notes", text="later")
    steps = demo.record()["chapters"][2]["steps"]

    edit(demo, [0, 1])

    replay = download(demo)
    assert commands(replay) == ["power-off worker-3"]
    assert steps and replay["chapters"][2]["steps"] == steps


def test_edits_outlast_a_request_without_them_and_saving_does_not_publish(demo, client):
    demo.read("echo one")
    demo.read("echo two")
    demo.record()

    assert "<u>" not in edit(demo, [0, 2], **{"caption-2": ' "><u>둘 '}).text
    assert client.get(demo.url).status_code == 404
    demo.manage(title="Published")

    replay = unpack(client.get(demo.url).text)
    assert commands(replay) == ["echo two"]
    assert [*replay["chapters"][2]["caption"].values()] == ['"><u>둘']
    assert "echo one" not in client.get(f"{demo.url}/share").text


def test_skipped_slides_are_kept_until_a_request_names_others(demo, client):
    original = demo.record()

    edit(demo, [0], skipped_slides="0.1 0.7")
    edit(demo, [0], **{"caption-0": ""})
    owners = demo.manage(title="Published")

    for page in (owners, client.get(f"{demo.url}/share")):
        assert 'name="skipped_slides" value="0.1 0.7"' in page.text
    assert download(demo) == original
    assert 'name="skipped_slides" value=""' in edit(demo, [0], skipped_slides="").text


def test_the_owners_page_lists_the_chapters_without_unpacking_them(demo, monkeypatch):
    demo.read("echo one")
    demo.record()
    edit(demo, [0])
    monkeypatch.delattr(packer, "unpack")

    assert "<code>echo one</code>" in demo.client.get(f"{demo.url}/share").text


def test_a_refused_edit_changes_nothing_and_keeps_what_was_typed(demo):
    demo.read("echo one")
    original = demo.record()

    for kept, fields, message in (
        ([], {}, "Keep at least one chapter."),
        ([0], {"caption-1": "x" * 201}, "at most 200 characters"),
        ([0], {"skipped_slides": "<all>"}, "The choice of slides is invalid."),
        ([0], {"title": " "}, "Enter a title"),
    ):
        page = edit(demo, kept, **fields, **{"caption-0": "Typed"})
        assert page.status_code == 400 and message in page.text and 'value="Typed"' in page.text

    assert download(demo) == original


def test_a_replay_from_engine_12_can_be_edited(demo):
    demo.record()
    stored = Path("tests/stored/engine-12-state-7/published.replay")
    StoredReplay.objects.update(content=stored.read_bytes())
    original = download(demo)

    edit(demo, [0])

    assert commands(original) and commands(download(demo)) == []
    assert endings(download(demo)) == endings(original)
