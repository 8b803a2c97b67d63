"""`browser URL`: a small browser that shows what a customer gets at an address."""

from clusterlab.lessons.figures.figure import Figure

FIGURE = Figure(lambda tables, arguments: ["browser"], required=("URL",))
