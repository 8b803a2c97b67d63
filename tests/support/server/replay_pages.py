"""Reads a replay back from its page."""

import base64
import gzip
import json
import re

from simulation.projection.deltas import apply


def unpack(html):
    return json.loads(gzip.decompress(base64.b64decode(re.search('gzip">(.*?)<', html)[1])))


def commands(replay):
    return [line for chapter in replay["chapters"] for _, line in chapter["commands"]]


def output(chapter):
    return "\n".join(line for _, line in chapter["output"])


def endings(replay, choice=""):
    """Return the tables at the end of each chapter."""
    found, tables = [], {}
    for chapter in replay["chapters"]:
        if chapter["choice"] in ("", choice):
            for _, delta in chapter["frames"]:
                tables = apply(tables, delta)
            found.append(tables)
    return found
