"""Proves the bundled classes: each as it's written, and its scenes alone and in another order."""

from collections.abc import Callable
from random import Random

from clusterlab.content.problems import Problem
from clusterlab.content.sheets import checker, registry
from clusterlab.content.sheets.loader import parse_sheet
from clusterlab.content.sheets.scene_lists import choose_scenes

SEED = 1


def prove_classes(say: Callable[[str], None]) -> list[Problem]:
    """Say what is proved, and return what is wrong."""
    return [problem for name in registry.read_sources() for problem in prove_class(name, say)]


def prove_class(name: str, say: Callable[[str], None]) -> list[Problem]:
    """Prove one class."""
    text, file = registry.read_sources()[name], f"{registry.FOLDER.name}/{name}.txt"
    say(f"\n{file}")
    if problems := checker.check(text, {}):
        return [Problem(file, each.line, each.text) for each in problems]
    say("  plays in order")
    scenes = [scene.name for scene in parse_sheet(text).scenes]
    shuffled = [Random(SEED).sample(scenes, len(scenes))] if len(scenes) > 1 else []
    for names in (*([each] for each in scenes), *shuffled):
        label = f"plays {', '.join(names)}"
        if problems := checker.check(choose_scenes(text, names), {}):
            return [Problem(file, 0, f"If a class {label}: {each.text}") for each in problems]
        say(f"  {label}")
    return []
