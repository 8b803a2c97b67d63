"""Disk tools on a node: `df`, `du` and `truncate`."""

from collections import Counter

from simulation.kernel.budget import charge, charge_each
from simulation.kernel.units import MIB, Bytes, ceil_div
from simulation.kube.kubelet.volumes.ephemeral_storage import free_disk, node_disk_usage
from simulation.shell.coreutils import fileops
from simulation.shell.coreutils.dd import KIB, Zeros, parse_size, size_of
from simulation.shell.coreutils.ls import BLOCK, all_paths, format_size
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.integers import is_unsigned_int
from simulation.shell.output import Output
from simulation.terminal import node_files
from simulation.terminal.programs.node.host import ServiceHost
from simulation.terminal.programs.node.options import ParsedArgs, parse_args

DU_OPTIONS = {
    "--all": "all", "-a": "all", "--human-readable": "human", "-h": "human", "--max-depth": "depth=",
    "-d": "depth=", "--summarize": "summary", "-s": "summary", "--total": "total", "-c": "total",
    "-m": "mebibytes", "-k": "plain", "--one-file-system": "plain", "-x": "plain",
}  # fmt: skip


def df(node: ServiceHost, words: list[str]) -> Output:
    """Print the disk's size and usage."""
    written = node_disk_usage(node.world.kubelets.get(node.machine.name), node.machine)
    size, free = node.machine.disk, free_disk(node.machine, written)
    is_human_readable = any(word.startswith("-") and "h" in word for word in words)
    amounts = [
        format_size(n) if is_human_readable else str(n // KIB) for n in (size, size - free, free)
    ]
    rows = [
        [
            "Filesystem",
            "Size" if is_human_readable else "1K-blocks",
            "Used",
            "Avail",
            "Use%",
            "Mounted on",
        ],
        ["/dev/vda1", *amounts, f"{ceil_div((size - free) * 100, size)}%", "/"],
    ]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    text = ""
    for name, *numbers, mount_point in rows:
        cells = (
            name.ljust(widths[0]),
            *map(str.rjust, numbers, widths[1:5], strict=False),
            mount_point,
        )
        text += " ".join(cells) + "\n"
    return Output(text)


def du(node: ServiceHost, words: list[str]) -> Output:
    """Print the disk usage of directories, listing subdirectories before their parents."""
    args = parse_args("du", words[1:], DU_OPTIONS)
    depth = "0" if args.has_option("summary") else args.options.get("depth", "1000")
    if not is_unsigned_int(depth):
        raise CommandError(f"du: invalid maximum depth '{depth}'", 1)
    sizes = _sizes(node)
    # A directory sorts after everything inside it.
    paths = sorted(sizes, key=lambda path: (*path.split("/"), "\U0010ffff"))
    rows, errors, total = list[tuple[Bytes, str]](), "", 0
    for root in args.operands or (".",):
        absolute = node.context.absolute_path(root).rstrip("/")
        if not root or absolute not in sizes:
            errors += f"du: cannot access '{root}': {fileops.NO_SUCH_FILE}\n"
            continue
        for path in charge_each(paths):
            rest = path.removeprefix(absolute)
            is_listed = args.has_option("all") or path not in node.context.files
            if path.startswith(f"{absolute}/") and rest.count("/") <= int(depth) and is_listed:
                rows.append((sizes[path], root.rstrip("/") + rest))
        rows.append((sizes[absolute], root))
        total += sizes[absolute]
    if args.has_option("total"):
        rows.append((total, "total"))
    text = "".join(f"{_du_amount(size, args)}\t{path}\n" for size, path in charge_each(rows, 3))
    return Output(text, errors, int(bool(errors)))


def _sizes(node: ServiceHost) -> Counter[str]:
    """Return the space taken by each file and directory. The root is the empty path."""
    files, sizes = node.context.files, Counter[str]()
    file_sizes = {
        path.rstrip("/"): BLOCK
        if path.endswith("/")
        else ceil_div(size_of(files[path]), BLOCK) * BLOCK
        for path in all_paths(node.context)
    }
    extra_sizes = node_files.unlisted_sizes(node.world, node.machine.name)
    for path, size in (*file_sizes.items(), *extra_sizes.items()):
        components = path.split("/")
        charge(len(components) * (2 + len(path) // 64))
        for end in range(len(components)):
            sizes["/".join(components[: end + 1])] += size
    return sizes


def _du_amount(size: Bytes, args: ParsedArgs) -> str:
    if args.has_option("human"):
        return format_size(size)
    return str(ceil_div(size, MIB if args.has_option("mebibytes") else KIB))


def truncate(node: ServiceHost, words: list[str]) -> Output:
    """Shrink or extend files to a size."""
    args = parse_args("truncate", words[1:], {"--size": "size=", "-s": "size="})
    size_text = args.options.get("size")
    if size_text is None:
        raise CommandError("truncate: you must specify either '--size' or '--reference'", 1)
    if size_text.startswith(tuple("+-<>/%")):
        raise not_simulated_error(f"truncate -s {size_text}", "truncate -s 0")
    size = parse_size(size_text)
    if not size and size_text.rstrip("KMG") != "0":
        raise CommandError(f"truncate: Invalid number: '{size_text}'", 1)
    if not args.operands:
        raise CommandError("truncate: missing file operand", 1)
    written, errors = dict[str, str | None](), ""
    for path in args.operands:
        reason = fileops.write_error(node.context, path)
        if reason:
            errors += f"truncate: cannot open '{path}' for writing: {reason}\n"
            continue
        text = node.context.files.get(node.context.absolute_path(path), "")
        written[node.context.absolute_path(path)] = (
            text[:size] if size <= len(text) else Zeros(size)
        )
    return node.apply_writes(Output("", errors, int(bool(errors)), written=written))
