"""The complete English catalogs: the engine's fixed texts, plus those that the faults declare."""

from simulation.kernel import message_catalog
from simulation.kube import reasons
from simulation.lab.commands import FAULTS, STORIES
from simulation.lab.problem_reasons import PROBLEMS, SYMPTOMS
from simulation.terminal.programs.help import description_key

REASONS = {
    **reasons.REASONS,
    **message_catalog.doubts.PARTS,
    **SYMPTOMS,
    **PROBLEMS,
    **{key: story.sentence for key, story in STORIES.items()},
    **{key: text for each in FAULTS.values() for key, text in each.refusals.items()},
}
CATALOG = message_catalog.CATALOG | {
    description_key(verb): each.description for verb, each in FAULTS.items()
}
