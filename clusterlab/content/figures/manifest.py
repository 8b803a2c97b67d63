"""`manifest FILE`: the Deployments and Services in one of the terminal's files, each beside its live object.

Differences are marked. An object that was applied, but is no longer in the file, stays in the picture. `file`
highlights the file. The option `later` covers a live image or memory request that differs, until a command prints it
or the step shows its `explanations`.

`manifest BASE OVERLAY…` takes the folders of kustomizations instead. It shows what each overlay changes in the
base's Deployment, above the live Deployment. A folder's name highlights it.
"""

from collections.abc import Iterator, Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables

OPTIONS = ("later",)


def _shows(tables: Tables, words: Sequence[str]) -> Iterator[str]:
    paths = [words[0], *(word for word in words[1:] if word not in OPTIONS)]
    has_overlays = len(paths) > 1
    yield from paths if has_overlays else ["file"]
    for key in [f"Folder/{paths[0]}"] if has_overlays else [f"File/{paths[0]}", "Applied"]:
        for each in tables.get("manifest", {}).get(key, {}).get("objects") or ():
            if each["kind"] == "Deployment":
                yield from (f"deployment/{each['name']}", f"pod/{each['name']}")
            elif not has_overlays:
                yield f"service/{each['name']}"


FIGURE = Figure(_shows, required=("FILE",), options=OPTIONS, takes_names=True, topics=("manifest",))
