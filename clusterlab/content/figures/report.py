"""`report DEPLOYMENT [goal]`: the requests lost since the lab opened, why, and how the Deployment could do better.

`goal` adds whether less than 1% of the requests were lost.
`light` can name `report` for the requests, and `setup` for the replicas, their spread and the autoscaler.
"""

from clusterlab.content.figures.figure import Figure

FIGURE = Figure(
    lambda tables, arguments: ["report", "setup", f"deployment/{arguments[0]}"],
    required=("DEPLOYMENT",),
    options=("goal",),
)
