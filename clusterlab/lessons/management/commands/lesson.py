"""`clusterlab lesson new|try|prove|pack|unpack FOLDER`, or `manage.py lesson …`: tools for lesson authors."""

import argparse
import os
import shutil
import sys
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from clusterlab import addresses
from clusterlab.content.languages import LANGUAGES
from clusterlab.content.lessons import archive, loader, registry
from clusterlab.content.problems import InvalidContent
from clusterlab.content.prove import report
from clusterlab.content.tasks.registry import task_folders
from simulation.scenarios.encodings import escape_unencodable_output

STARTER = Path(loader.__file__).parent / "starter"
TASK_STARTER = STARTER.parents[1] / "tasks" / "starter"
OF_THE_SITE = (
    "ALLOWED_HOSTS",
    "BEHIND_TLS",
    "CSRF_TRUSTED_ORIGINS",
    "DATABASE_URL",
    "TRUSTED_PROXIES",
)
"""Settings of the site that learners use: an author's browser is on this machine, and so is all that they try."""


class Command(BaseCommand):
    """Begin a lesson, see it while writing, and prove it."""

    help = "Create, preview and test lessons and tasks. See docs/writing.md for a tutorial, and docs/task-files.md for tasks."
    requires_system_checks: list[str] = []
    # Django's own flags are of no use to a teacher.
    suppressed_base_arguments = {
        *("--version", "--verbosity", "--settings", "--pythonpath"),
        *("--traceback", "--no-color", "--force-color"),
    }

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        """Tell what each act is given."""
        acts = parser.add_subparsers(
            dest="act", required=True, metavar="new | try | prove | pack | unpack"
        )
        new = acts.add_parser("new", help="create a small working lesson to start from")
        new.add_argument("folder", help="the folder to create; its name becomes the lesson's URL")
        new.add_argument(
            "--language", choices=LANGUAGES, help="create the text in this language only"
        )
        new.add_argument("--task", action="store_true", help="create a task instead")
        trial = acts.add_parser(
            "try", help="preview a lesson in the browser, reloading when you save"
        )
        trial.add_argument("folder", help="a lesson, or a folder of lessons")
        prove = acts.add_parser("prove", help="test every solution of a lesson and report problems")
        prove.add_argument("folder", nargs="+", help="a lesson, or a folder of lessons")
        pack = acts.add_parser("pack", help="replace an archived edition's folder with a ZIP file")
        pack.add_argument("folder", help="such as archive/01-our-shop-v1")
        unpack = acts.add_parser("unpack", help="turn a packed edition back into a folder")
        unpack.add_argument("folder", metavar="file", help="such as archive/01-our-shop-v1.zip")

    def handle(self, *args: Any, **options: Any) -> None:
        """Do what is asked for."""
        escape_unencodable_output()
        if options["act"] == "prove":
            if report(options["folder"], self._say):
                sys.exit(1)
            return
        folder = Path(options["folder"]).expanduser().absolute()
        acts = {"new": self._new, "try": self._try, "pack": self._pack, "unpack": self._unpack}
        try:
            acts[options["act"]](folder, options)
        except InvalidContent as mistakes:
            raise CommandError(str(mistakes)) from None
        except OSError as problem:
            raise CommandError(f"{folder}: {problem.strerror}") from None

    def _say(self, line: str) -> None:
        self.stdout.write(line)
        self.stdout.flush()

    def _new(self, folder: Path, options: dict[str, Any]) -> None:
        name = loader.parse_folder_name(folder, loader.SCHOOL)[1]
        if name in registry.course_lessons():
            raise CommandError(
                f'The course already has a lesson named "{name}". Choose another name.'
            )
        if folder.exists() and any(folder.iterdir()):
            raise CommandError(f"{folder} is not empty. Choose a new or empty folder.")
        folder.mkdir(parents=True, exist_ok=True)
        language = options["language"]
        for path in sorted((TASK_STARTER if options["task"] else STARTER).iterdir()):
            if path.suffix == ".yaml" or language in (None, path.stem):
                shutil.copyfile(path, folder / path.name)
        program = "clusterlab" if Path(sys.argv[0]).name != "manage.py" else "manage.py"
        shown = options["folder"]
        kind = "task" if options["task"] else "lesson"
        self._say(
            f"Created a {kind} in {shown}: {', '.join(sorted(os.listdir(folder)))}\n\n"
            f"  {program} lesson try {shown}     preview it in the browser while you write\n"
            f"  {program} lesson prove {shown}   test it and report problems"
        )

    def _pack(self, folder: Path, options: dict[str, Any]) -> None:
        self._say(f"Packed into {archive.pack(folder)}")

    def _unpack(self, packed: Path, options: dict[str, Any]) -> None:
        self._say(f"Unpacked into {archive.unpack(packed)}")

    def _try(self, folder: Path, options: dict[str, Any]) -> None:
        """Start a separate preview site that only has these lessons, and open it."""
        found = registry.find_lesson_folders(folder)
        if not found and not task_folders(folder):
            raise CommandError(
                f"{folder} is empty. Create a lesson with: lesson new {options['folder']}"
            )
        is_one = found == [folder]
        page = f"/lesson/{loader.parse_folder_name(folder, loader.SCHOOL)[1]}" if is_one else "/"
        if not found:
            page = "/tasks"
        environ = {
            "PORT": str(_free_port()),
            "HOST_WORKERS": "1",
            **{name: value for name, value in os.environ.items() if name not in OF_THE_SITE},
            "REDIS_PREFIX": f"{settings.REDIS_PREFIX}trying-",
            "CLUSTERLAB_LESSONS": str(folder),
            "CLUSTERLAB_TRY": "1",
            # The site itself may be running, with its learners.
            "CLUSTERLAB_STATE": str(settings.STATE_DIR / "trying"),
        }
        self._say("Starting the preview. The first start can take a minute.")
        os.chdir(settings.BASE_DIR)
        argv = [sys.executable, "-m", "clusterlab", "up", "--open", page]
        os.execve(sys.executable, argv, environ)


def _free_port() -> int:
    if port := addresses.find_spare_port("127.0.0.1"):
        return port
    first, *_, last = addresses.SPARE_PORTS
    raise CommandError(f"Ports {first} to {last} are in use. Set another with PORT=9000.")
