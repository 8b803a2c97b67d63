"""Acts in a class's shared lab, and saves the demo."""

from clusterlab.classroom.models import LibraryFile
from clusterlab.runtime.messaging import mailbox
from tests.support.server.classroom import ids

NOTE = (
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: note}\ndata:\n  text: |\n    END\n    cue\n"
)


def press(hall, command, seconds=3):
    """Send a command as the instructor's lab page does, and let some time pass."""
    link = hall.room.link
    mailbox.post(link.lab_id, mailbox.Message("command", f"c{next(ids)}", link.actor, "", command))
    for _ in range(seconds):
        hall.serve(seconds=1)


def save(hall):
    assert hall.browser.post(f"/class/{hall.id}/save").status_code == 302
    return LibraryFile.objects.latest("changed_at").text
