"""A hosted lab whose owner records replays, through the views, a real host and the real queue."""

from itertools import count

from django.test import Client

from clusterlab.runtime import keys
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.messaging import mailbox
from tests.support.server.candidate import run_jobs
from tests.support.server.replay_pages import unpack

IDS = count()


class Demo:
    """A hosted lab and its owner's browser."""

    def __init__(self, link=None):
        self.link, self.client, self.host = link or lifecycle.open_lab(), Client(), Host("host")
        self.host._take(self.link.lab_id)
        self.hosted = self.host.labs[self.link.lab_id]

    def send(self, kind, /, role="owner", **body):
        actor = self.link.lab.links.get(role=role).actor
        mailbox.post(self.hosted.id, mailbox.Message(kind, f"m{next(IDS)}", actor, "", body))
        self.host._serve([self.hosted])

    def do(self, do, seconds=5, **fields):
        self.send("command", do=do, **fields)
        lab = self.hosted.universe
        lab.advance(lab.now + seconds * 1_000)
        keys.connection().set(keys.lab_time(self.hosted.id), lab.now)

    def read(self, line, **more):
        self.send("query", ask="line", line=line, **more)

    def run(self, *lines):
        for line in lines:
            self.do("kubectl", 2, argv=["bash", "-c", line])

    def save(self):
        persistence.write_checkpoint(self.host.storage, self.hosted)

    def record(self):
        self.url = request_replay(self.client, self.link).url.removesuffix("/share")
        run_jobs("tasks")
        page = self.client.get(self.url)
        return unpack(page.text) if page.status_code == 200 else None

    def manage(self, **fields):
        return self.client.post(f"{self.url}/share", fields, follow=True)


def request_replay(client, link):
    return client.post(f"/lab/{link.lab_id}/replay?k={link.secret}")
