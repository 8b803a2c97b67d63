"""`python -m tests.mistakes [NUMBER…]`: see command.py."""

import os

import django

if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    django.setup()
    from tests.mistakes.command import main

    main()
