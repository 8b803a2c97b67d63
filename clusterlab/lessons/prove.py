"""Entry point for `python -m clusterlab.lessons.prove [FOLDER ...]`."""

import sys

from clusterlab.content.prove import main

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
