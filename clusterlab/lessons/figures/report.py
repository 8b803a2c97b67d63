"""`report DEPLOYMENT`: how many requests were lost since the lab opened and why, and how the Deployment could do better.

`light` can name `report` for the requests, and `setup` for the replicas, their spread and the autoscaler.
"""

from clusterlab.lessons.figures.figure import Figure

FIGURE = Figure(
    lambda tables, arguments: ["report", "setup", f"deployment/{arguments[0]}"],
    required=("DEPLOYMENT",),
)
