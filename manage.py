#!/usr/bin/env python
"""Django's command-line utility."""

import os
import sys

if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    from django.core.management import execute_from_command_line

    from clusterlab.garbage import collect_less_often

    collect_less_often()
    execute_from_command_line(sys.argv)
