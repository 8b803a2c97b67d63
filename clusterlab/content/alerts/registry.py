"""Alert registry: the bundled alerts in alerts/, and the cause that a seed picks."""

from functools import cache, lru_cache
from itertools import count
from pathlib import Path

from django.conf import settings

from clusterlab import chance
from clusterlab.content import limits
from clusterlab.content.alerts.loader import build_case, cause_folders, read_alert, read_cause
from clusterlab.content.alerts.schema import Case
from clusterlab.content.files import ALERT_FILE, find_folders
from clusterlab.content.languages import LANGUAGES, read_texts
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.variants import SEEDS
from simulation.kernel.dice import Dice
from simulation.kernel.records import Record

ALERTS_DIR = Path(settings.BASE_DIR) / "alerts"


class CauseInfo(Record):
    """What decides whether a cause suits a learner."""

    name: str
    lesson: str
    is_easy: bool
    is_cured_blindly: bool = False


class AlertInfo(Record):
    """An alert, with its title in each language."""

    name: str
    titles: dict[str, str]
    causes: list[CauseInfo]


def alert_folders() -> list[Path]:
    """Return the folder of each bundled alert."""
    return find_folders(ALERTS_DIR, ALERT_FILE)


@cache
def list_alerts() -> list[AlertInfo]:
    """Return the alerts in the order that they're offered in."""
    folders = sorted(alert_folders(), key=lambda each: read_alert(each).order)
    return [_describe(each) for each in folders]


def _describe(folder: Path) -> AlertInfo:
    problems: list[Problem] = []
    texts = read_texts(folder, LANGUAGES, {}, problems)
    if problems:
        raise InvalidContent(problems)
    causes = {each.name: read_cause(each) for each in cause_folders(folder)}
    return AlertInfo(
        folder.name,
        {language: title for language, (title, _) in texts.items()},
        [
            CauseInfo(name, each.lesson, each.easy, each.cured_blindly)
            for name, each in causes.items()
        ],
    )


def cause_for(alert: str, seed: int) -> str:
    """Return the cause that a seed picks. With rendezvous hashing, a new cause changes few shared links."""
    dice = Dice(seed)
    return max(_list_causes(alert), key=lambda cause: dice.roll("cause", alert, cause))


def find_seed(alert: str, cause: str) -> int:
    """Return a random seed that picks a cause, so that a link with it gives everyone that cause."""
    seeds = (chance.source.randrange(1, SEEDS) for _ in count())
    return next(seed for seed in seeds if cause_for(alert, seed) == cause)


@lru_cache(maxsize=limits.CACHED_CASES_MAX)
def load_case(alert: str, cause: str, seed: int, stored: tuple[tuple[str, str], ...] = ()) -> Case:
    """Return a bundled case, with a run's stored values if it has any, or raise InvalidContent."""
    if cause not in _list_causes(alert):
        raise InvalidContent([Problem(alert, 0, f'The alert has no cause named "{cause}".')])
    return build_case(ALERTS_DIR / alert / cause, seed, stored)


def _list_causes(alert: str) -> list[str]:
    for each in list_alerts():
        if each.name == alert:
            return [cause.name for cause in each.causes]
    raise InvalidContent([Problem(ALERTS_DIR.name, 0, f'There is no alert named "{alert}".')])
