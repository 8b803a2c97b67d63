"""`browser URL [compact] [later]`: a small browser that shows what a customer gets at an address.

`compact` shows only the title of the page. `later` loads nothing while the step still has a question or
a task, so that it can't give away the answer, unless the learner has requested that site in the terminal.
"""

from clusterlab.lessons.figures.figure import Figure

FIGURE = Figure(
    lambda tables, arguments: ["browser"], required=("URL",), options=("compact", "later")
)
