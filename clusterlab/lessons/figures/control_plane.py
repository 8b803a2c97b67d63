"""`control-plane [small]`: the control plane's nodes, and whether it accepts changes."""

from clusterlab.lessons.figures.figure import Figure, machine_names

FIGURE = Figure(
    lambda tables, options: ["control-plane", *machine_names(tables, "control-plane")],
    options=("small",),
)
