"""`python -m tests.lms` runs the test LMS and an empty ClusterLab on loopback, until you press Ctrl-C."""

import argparse
import contextlib
import shlex
import signal
import tempfile
from pathlib import Path

from tests.lms.process import BROWSER_FLAGS, lms_and_site, setup_path
from tools.machine import find_lms_python, install_lms


def main() -> None:
    argparse.ArgumentParser(prog="python -m tests.lms", description=__doc__).parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    if find_lms_python() is None:
        install_lms()
    with tempfile.TemporaryDirectory() as folder, lms_and_site(Path(folder)) as (lms, site):
        # Incognito windows block third-party cookies.
        flags = [
            *BROWSER_FLAGS,
            "--incognito",
            f"--user-data-dir={folder}/browser",
        ]
        print(f"Open a browser:\n  chromium {shlex.join(flags)} {lms.url}")
        print(f"Create ClusterLab's administrator:\n  {lms.tool_url}{setup_path(site)}")
        print(f"Then register the LMS with the values on its home page:\n  {lms.url}")
        print(f"The logs are {folder}/lms.log and {site.log}. Press Ctrl-C to stop.", flush=True)
        with contextlib.suppress(KeyboardInterrupt):
            signal.pause()


if __name__ == "__main__":
    main()
