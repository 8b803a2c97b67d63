"""`startup WORKLOAD [OPTION…]`: the stages that a pod passes on its way to Ready, and the one that it has reached.

It draws the workload's newest pod. The options `events`, `log` and `previous` each add a card, with the pod's main
event, the end of its log, or the end of its log from before the latest restart. The first card stays covered while
the step still has a question or a task, until a command prints its text. Without options, a card appears when the
learner finds the event or the log of a pod that isn't ready. `light` can also name `stages` and the cards.
"""

from clusterlab.content.figures.figure import Figure

FIGURE = Figure(
    lambda tables, words: [f"pod/{words[0]}", "stages", *words[1:]],
    required=("WORKLOAD",),
    options=("events", "log", "previous"),
)
