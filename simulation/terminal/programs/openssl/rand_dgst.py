"""`openssl rand` and `openssl dgst`."""

import base64
from hashlib import md5, sha256

from simulation.kernel.messages import phrase
from simulation.kernel.units import ceil_div
from simulation.kube.world import World
from simulation.shell.errors import not_simulated_error
from simulation.shell.output import Output
from simulation.terminal.limits import RANDOM_BYTES_MAX
from simulation.terminal.programs.openssl.arguments import OpensslArgs, read_input, write_output


def random_bytes(world: World, size: int, *what: str | int) -> bytes:
    """Return pseudorandom bytes derived from the lab's seed."""
    rolls = (
        world.dice.roll("openssl", world.now, part, *what) for part in range(ceil_div(size, 8))
    )
    return b"".join(each.to_bytes(8, "big") for each in rolls)[:size]


def rand(world: World, args: OpensslArgs, number: int) -> Output:
    """Print random bytes as text."""
    if not args.operands or not args.operands[-1].isdecimal():
        return Output("", "rand: Use -help for summary.\n", 1)
    size = int(args.operands[-1])
    if size > RANDOM_BYTES_MAX or not {"base64", "hex"} & args.flags.keys():
        raise not_simulated_error(phrase("random-bytes"), "openssl rand -hex 16")
    data = random_bytes(world, size, number)
    if "hex" in args.flags:
        return write_output(args, f"{data.hex()}\n")
    text = base64.b64encode(data).decode()
    return write_output(args, "".join(f"{text[at : at + 64]}\n" for at in range(0, len(text), 64)))


def digest(world: World, args: OpensslArgs, number: int) -> Output:
    """Return the digest of a file."""
    function = {"md5": md5, "sha256": sha256}[args.verb]
    name = args.operands[0] if args.operands else ""
    hex_digest = function(read_input(args, name, "file").encode()).hexdigest()
    label = {"md5": "MD5", "sha256": "SHA2-256"}[args.verb]
    return write_output(args, f"{label}({name or 'stdin'})= {hex_digest}\n")
