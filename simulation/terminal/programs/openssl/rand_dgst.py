"""`openssl rand` and `openssl dgst`."""

import base64
from hashlib import md5, sha256

from simulation.kernel.messages import phrase
from simulation.kube.world import World
from simulation.shell.errors import not_simulated_error
from simulation.shell.output import Output
from simulation.terminal.limits import RANDOM_BYTES_MAX
from simulation.terminal.programs.openssl.arguments import OpensslArgs, read_input, write_output


def random_bytes(world: World, size: int, *what: str | int) -> bytes:
    """Return bytes that can't be predicted without the lab's seed."""
    rolls = (world.dice.roll("openssl", world.now, part, *what) for part in range(-(-size // 8)))
    return b"".join(each.to_bytes(8, "big") for each in rolls)[:size]


def rand(world: World, asked: OpensslArgs, number: int) -> Output:
    """Print random bytes as text."""
    if not asked.words or not asked.words[-1].isdecimal():
        return Output("", "rand: Use -help for summary.\n", 1)
    size = int(asked.words[-1])
    if size > RANDOM_BYTES_MAX or not {"base64", "hex"} & asked.flags.keys():
        raise not_simulated_error(phrase("random-bytes"), "openssl rand -hex 16")
    held = random_bytes(world, size, number)
    if "hex" in asked.flags:
        return write_output(asked, f"{held.hex()}\n")
    text = base64.b64encode(held).decode()
    return write_output(asked, "".join(f"{text[at : at + 64]}\n" for at in range(0, len(text), 64)))


def digest(world: World, asked: OpensslArgs, number: int) -> Output:
    """Return the digest of a file."""
    function = {"md5": md5, "sha256": sha256}[asked.verb]
    name = asked.words[0] if asked.words else ""
    held = function(read_input(asked, name, "file").encode()).hexdigest()
    called = {"md5": "MD5", "sha256": "SHA2-256"}[asked.verb]
    return write_output(asked, f"{called}({name or 'stdin'})= {held}\n")
