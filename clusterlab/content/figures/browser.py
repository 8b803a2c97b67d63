"""`browser URL [OPTION…]`: a small browser that shows what a customer gets at an address.

- `compact` shows only the page's title and description. The shop's description is its banner, orders or error.
- `later` loads nothing while the step still has a question or a task, so that it can't give away the answer,
  unless the learner has requested that site in the terminal.
- `plain` leaves out the line that says which pod responded.
"""

from clusterlab.content.figures.figure import Figure

FIGURE = Figure(
    lambda tables, arguments: ["browser"], required=("URL",), options=("compact", "later", "plain")
)
