"""Entry point for `python -m clusterlab.lessons.prove [FOLDER ...]`."""

import os
import sys
from argparse import ArgumentParser
from tempfile import TemporaryDirectory

import django


def main(arguments: list[str]) -> int:
    """Prove what the folders of a command line hold; return 1 if anything is wrong."""
    parser = ArgumentParser(
        prog="make lessons ARGS=…", description="Test lessons, alerts and tasks."
    )
    parser.add_argument("folder", nargs="*", help="what to test (default: everything bundled)")
    parser.add_argument("--seeds", type=int, default=0, help="how many seeds to test tasks with")
    options = parser.parse_args(arguments)
    with TemporaryDirectory() as state:
        # Settings want a place for a secret; a proof leaves none behind.
        os.environ["CLUSTERLAB_STATE"] = state
        django.setup()
        from clusterlab.content.prove import report

        return int(report(options.folder, seeds=options.seeds))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
