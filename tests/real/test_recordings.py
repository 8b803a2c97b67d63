"""A lab gives the answers that were recorded from real Kubernetes, apart from the accepted differences."""

import pytest

from tests.real import recordings
from tests.real.answers import compare
from tests.real.differences import accepted, problems
from tests.real.lab_player import play_in_lab
from tests.real.scripts import Script, all_scripts

pytestmark = pytest.mark.slow
SCRIPTS = all_scripts()


@pytest.mark.parametrize("script", SCRIPTS, ids=str)
def test_a_lab_answers_as_kubernetes_did(script: Script) -> None:
    real = recordings.load(script)
    assert real, f'Record this script: make compare ARGS="--record {script}"'

    found = problems(compare(script, real, play_in_lab(script)), accepted(script.suite))

    if found:
        pytest.fail("\n".join(["- real, + lab", *found]), pytrace=False)


@pytest.mark.parametrize("suite", sorted({each.suite for each in SCRIPTS}))
def test_every_accepted_difference_names_one_case(suite: str) -> None:
    scripts = [each for each in SCRIPTS if each.suite == suite]
    cases = {script.case_id(command) for script in scripts for command in script.commands}

    assert accepted(suite).keys() - cases == set()
    assert len({each.name for each in scripts}) == len(scripts)
