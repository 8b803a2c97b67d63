"""Label selector formatting that matches Go's output in messages."""

from collections.abc import Iterable, Mapping

Need = tuple[str, str, Iterable[str]]
"""Key, operator and values of an expression."""


def format_go_selector(labels: Mapping[str, str], needs: Iterable[Need] = ()) -> str:
    """Format labels and expressions the way Go prints a LabelSelector."""
    of_labels = "".join(f"{key}: {value}," for key, value in sorted(labels.items()))
    of_needs = "".join(
        f"LabelSelectorRequirement{{Key:{key},Operator:{operator},Values:[{' '.join(values)}],}},"
        for key, operator, values in needs
    )
    return (
        f"&LabelSelector{{MatchLabels:map[string]string{{{of_labels}}},"
        f"MatchExpressions:[]LabelSelectorRequirement{{{of_needs}}},}}"
    )
