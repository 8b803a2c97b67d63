"""What a lab is told at the start of a phase."""

from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.schema import Step, Structure, Task


def test_a_typed_command_gets_time_to_respond_before_its_goal_pauses_the_lab():
    step = Step("role", do=Task(goal='object("Role", "reader").exists', control="terminal"))

    goal = scenes.build_scene(Structure(5, [step]), step, "do").watch["stops"][scenes.GOAL]

    assert goal["pause"] and goal["holds"] >= scenes.COMMAND_FINISHES_WITHIN
