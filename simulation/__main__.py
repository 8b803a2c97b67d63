"""Command-line script runner: `python -m simulation play SCRIPT [--story] [--seed N]`.

Runs a lab without a browser, Django or a network.
"""

import argparse
import sys
from pathlib import Path

from simulation.lab.limits import FILES_BYTES_MAX
from simulation.scenarios.encodings import (
    UnsupportedEncoding,
    decode_text,
    escape_unencodable_output,
)
from simulation.scenarios.player import Player
from simulation.scenarios.script import ScriptError, parse_script

MISTAKEN, INTERRUPTED = 2, 130
ENDINGS = (".yaml", ".yml", ".json")


def _text(path: Path) -> str:
    """Return a file's text; raise NoText if its encoding is unsupported."""
    data = path.read_bytes()
    try:
        return decode_text(data)
    except UnsupportedEncoding as problem:
        if b"\0" in data:
            # A binary file, such as an image for --from-file, has no encoding to fix.
            return data.decode(errors="replace")
        raise UnsupportedEncoding(problem.line, path.name) from None


def read_relative_files(script: Path, name: str) -> dict[str, str] | None:
    """Read a file, or all files of a directory, by a path relative to a script."""
    path = script.parent / name
    if path.is_file() and path.stat().st_size <= FILES_BYTES_MAX:
        return {name: _text(path)}
    if path.is_dir():
        folder = name.removeprefix("./").rstrip("/")
        prefix = "" if folder in ("", ".") else f"{folder}/"
        small = [
            each
            for each in sorted(path.iterdir())
            if each.is_file() and each.stat().st_size <= FILES_BYTES_MAX
        ]
        # Of a folder of manifests only these count; one of settings is taken whole.
        chosen = [each for each in small if each.suffix in ENDINGS] or small
        return {f"{prefix}{each.name}": _text(each) for each in chosen} or None
    if "*" in name and not name.startswith(("/", "..")):
        return {
            each.relative_to(script.parent).as_posix(): _text(each)
            for each in sorted(script.parent.glob(name))
            if each.is_file() and each.stat().st_size <= FILES_BYTES_MAX
        } or None
    return None


def play(arguments: argparse.Namespace) -> int:
    """Play a script; return the status to end with."""
    path = Path(arguments.script)
    escape_unencodable_output()
    try:
        text = decode_text(path.read_bytes())
    except OSError as problem:
        print(f"{path}: {problem.strerror}", file=sys.stderr)
        return MISTAKEN
    except UnsupportedEncoding as problem:
        print(f"{path}:{problem.line}: {problem}", file=sys.stderr)
        return MISTAKEN
    try:
        script = parse_script(text)
        player = Player(
            script,
            lambda name: read_relative_files(path, name),
            lambda line: print(line, flush=True),
            arguments.seed,
            arguments.story,
        )
        player.play()
    except BrokenPipeError:
        # The program behind the pipe, such as head, has read enough and closed it.
        sys.stderr.close()
        return 0
    except KeyboardInterrupt:
        return INTERRUPTED
    except ScriptError as mistake:
        print(f"{path}:{mistake.line}: {mistake.text}", file=sys.stderr)
        return MISTAKEN
    return 0


def main(program: str = "python -m simulation") -> int:
    """Parse the command line and run it. `program` is the name to show in the usage text."""
    parser = argparse.ArgumentParser(prog=program)
    verbs = parser.add_subparsers(dest="verb", required=True)
    playing = verbs.add_parser("play", help="run a script in a simulated lab and print its output")
    playing.add_argument("script", help="the path to the script")
    playing.add_argument(
        "--story", action="store_true", help="also print the cluster's events as they happen"
    )
    playing.add_argument("--seed", type=int, help="the random seed (overrides the script's)")
    return play(parser.parse_args())


if __name__ == "__main__":
    sys.exit(main())
