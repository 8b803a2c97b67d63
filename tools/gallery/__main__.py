"""Serves the gallery, or compares its stills with another revision's."""

import argparse
import contextlib
import os
import sys
from threading import Event

import django

from clusterlab.content.languages import LANGUAGES
from tools.gallery.comparison import compare_with
from tools.gallery.stills import SIZES, THEMES, View
from tools.revisions import RevisionError

DEFAULT_PORT = 8100


def serve(port: int) -> None:
    """Serve the gallery until the user interrupts it."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    django.setup()
    from tools.gallery.server import serve_gallery

    with serve_gallery(port) as url, contextlib.suppress(KeyboardInterrupt):
        # A comparison reads the address from this line, in every revision.
        print(f"The gallery is at {url}/en/ and {url}/ko/", flush=True)
        Event().wait()


def main() -> None:
    """Run the command line."""
    parser = argparse.ArgumentParser(prog="python -m tools.gallery", description=__doc__)
    parser.add_argument("port", nargs="?", type=int, default=DEFAULT_PORT)
    parser.add_argument("--against", metavar="REV", help="write a page of the stills that differ")
    group = parser.add_argument_group("with --against")
    group.add_argument("--only", nargs="+", metavar="NAME", help="lessons, stage or components")
    group.add_argument("--size", choices=SIZES, default=View.size)
    group.add_argument("--language", choices=LANGUAGES, default=View.language)
    group.add_argument("--theme", choices=THEMES, default=View.theme)
    options = parser.parse_args()
    view = View(options.size, options.language, options.theme)
    if options.against is not None:
        try:
            compare_with(options.against, view, options.only or [])
        except RevisionError as error:
            sys.exit(str(error))
    elif options.only or view != View():
        parser.error("--only, --size, --language and --theme need --against")
    else:
        serve(options.port)


if __name__ == "__main__":
    main()
