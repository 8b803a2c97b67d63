"""Who comes to a lab, and what they meet if it is gone, elsewhere, or not to be heard of yet."""

import json

from websockets.exceptions import ConnectionClosed

from clusterlab.labs.closing import MOVED, NOT_HERE, OUT_OF_REACH
from tests import bootstrap
from tests.clusterlab.running import PATIENCE_S, House, Viewer


def last_words(viewer: Viewer) -> tuple[dict[str, str], int]:
    """Return the last thing a socket is told, and the code with which it is closed then."""
    assert viewer.connection is not None
    said: dict[str, str] = {}
    while True:
        try:
            said = json.loads(viewer.connection.recv(timeout=PATIENCE_S))
        except ConnectionClosed as closed:
            assert closed.rcvd is not None
            return said, closed.rcvd.code


def test_who_comes_late_is_told_where_the_lab_is_or_that_it_is_gone(house: House) -> None:
    viewer = house.open_lab()
    anew = (
        "from clusterlab.runtime import opening, models\n"
        f"opening.start_over({viewer.lab!r})\n"
        "print(models.Link.objects.latest('lab__created_at').lab_id)"
    )

    to = house.run(anew).strip()
    viewer.connect()
    moved = last_words(viewer)
    house.run("from clusterlab.runtime import models; models.Lab.objects.all().delete()")
    viewer.connect()
    gone = last_words(viewer)

    assert to != viewer.lab
    assert moved == ({"t": "moved", "to": to}, MOVED)
    assert gone == ({"t": "gone"}, NOT_HERE)


def test_a_page_that_opens_while_valkey_is_away_sees_its_lab_soon_after(house: House) -> None:
    opening = "from clusterlab.runtime.opening import open_lab"
    told = house.run(
        f"{opening}\nfor _ in 'ab': link = open_lab(); print(link.lab_id, link.secret)"
    )
    seen = []

    # To the first page the web server has heard of no lab; to the second it has.
    for line in told.splitlines():
        bootstrap.kill_valkey()
        seen.append(Viewer(house, *line.split()))
        assert last_words(seen[-1])[1] == OUT_OF_REACH
        bootstrap.start_valkey()
        for viewer in seen:
            viewer.advances_within()
