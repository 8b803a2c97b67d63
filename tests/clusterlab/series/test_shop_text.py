"""Combining two versions of shop.yaml."""

from clusterlab.series.shop_text import combine, read_objects

BASE = """\
kind: ConfigMap
metadata:
  name: settings
data:
  color: red
  script: |
    echo one
    echo two
"""
EXTRA = "---\n# For the owner\nkind: Secret\nmetadata: {name: extra}\n"


def test_each_sides_lines_end_up_in_their_places():
    ours = BASE.replace("\ndata:", "\n# Ours\ndata:")
    theirs = BASE.replace("  color: red", "  # Theirs\n  color: blue") + EXTRA

    assert combine(BASE, ours, theirs) == theirs.replace("\ndata:", "\n# Ours\ndata:")


def test_ours_decides_a_value_that_both_changed():
    ours, theirs = (BASE.replace("red", each) for each in ("green", "blue"))

    assert combine(BASE, ours, theirs) == ours


def test_what_ours_removed_stays_removed():
    assert combine(BASE + EXTRA, BASE, f"# New\n{BASE}{EXTRA}") == f"# New\n{BASE}"


def test_a_comment_never_becomes_part_of_a_value():
    ours = BASE + "    echo three\n"

    combined = combine(BASE, ours, BASE + "    # Part of the script\n  # Theirs\n")

    assert "# Theirs" in combined and read_objects(combined) == read_objects(ours)


def test_objects_of_different_designs_stay_whole():
    theirs = BASE.replace("color", "shade") + EXTRA

    assert combine("", BASE, theirs, mixes_fields=False) == BASE + EXTRA
