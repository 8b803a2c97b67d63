"""Serves the gallery: `python -m tools.gallery [PORT]`."""

import contextlib
import os
import sys
from threading import Event

import django

DEFAULT_PORT = 8100

if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    django.setup()
    from tools.gallery.server import serve_gallery

    port = int(sys.argv[1]) if sys.argv[1:] else DEFAULT_PORT
    with serve_gallery(port) as url, contextlib.suppress(KeyboardInterrupt):
        print(f"The gallery is at {url}/en/ and {url}/ko/", flush=True)
        Event().wait()
