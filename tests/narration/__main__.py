"""Checks that the picture and its caption tell the truth. It exits with 1 if a visit breaks a law."""

import argparse
import re
import sys

from tests.narration.record import check
from tests.narration.visits import overlapping_visit, parse_visit, random_visit, weakness_visit


def seed_range(text):
    found = re.fullmatch(r"(\d+)(?:-(\d+))?", text)
    seeds = found and range(int(found[1]), int(found[2] or found[1]) + 1)
    if not seeds:
        raise argparse.ArgumentTypeError(f"expected a range such as 1-120, not {text!r}")
    return seeds


parser = argparse.ArgumentParser(prog="python -m tests.narration", description=__doc__)
parser.add_argument("--seeds", type=seed_range, default="1-25", metavar="FIRST-LAST")
parser.add_argument(
    "--script",
    type=parse_visit,
    action="append",
    help='play this instead, as in "default: power-off worker-3; watch 45"',
)
parser.add_argument(
    "--overlapping", action="store_true", help="give each seed two or three failures at once"
)
parser.add_argument(
    "--weaknesses", action="store_true", help="give each seed some weak or protected apps"
)
parser.add_argument("--captions", action="store_true", help="print every caption and spoken line")
options = parser.parse_args()
flags = ["--captions"] if options.captions else []
visit = overlapping_visit if options.overlapping else random_visit
visit = weakness_visit if options.weaknesses else visit
sys.exit(check(options.script or map(visit, options.seeds), *flags))
