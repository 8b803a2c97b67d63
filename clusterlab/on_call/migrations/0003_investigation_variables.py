"""Stores the values that each investigation's seed picked.

A site may run this after the causes or the picking code have changed, so it has its own copy of both. Never update it.
"""

from hashlib import blake2b
from typing import Any

from django.db import migrations, models

CHOICES = {
    "cant-pay/blocked-caller": {"namespace": ["ingress", "nginx-ingress"]},
    "cant-pay/dead-end": {"wrong": ["payments", "pay-v2"]},
    "cant-pay/selector-typo": {"label": ["pya", "payment", "payments"]},
    "cant-pay/too-much-access": {"user": ["jun", "mina"]},
    "cant-pay/wrong-port": {"port": ["80", "3000", "9000"]},
    "no-effect/no-controller-manager": {"tag": ["v1.36.22", "v1.63.2"]},
    "no-effect/no-scheduler": {"folder": ["/root", "/tmp"]},
    "restarting-pods/low-default": {"limit": ["40Mi", "48Mi"]},
    "restarting-pods/slow-start": {"delay": ["50s", "60s"]},
    "stuck-release/missing-image": {"image": ["shop.local/v2/web:v2.1", "shop.local/v2/wbe:2.1", "shop.locl/v2/web:2.1"]},
    "stuck-release/missing-settings": {"name": ["shop-staging", "shop-settings"]},
    "stuck-release/too-large": {"cpu": ["4", "400"]},
    "unhealthy-node/dead-runtime": {"node": ["worker-2", "worker-3"]},
    "unhealthy-node/full-disk": {"node": ["worker-2", "worker-3"]},
    "unhealthy-node/no-power": {"node": ["worker-2"]},
    "unhealthy-node/stopped-kubelet": {"node": ["worker-1", "worker-2"]},
}
CASES = {
    "no-effect/lost-quorum": [
        {"one": "cp-1", "two": "cp-2"},
        {"one": "cp-2", "two": "cp-3"},
    ],
    "restarting-pods/bad-setting": [
        {"key": "PAY_URL", "wrong": "pay:80", "right": "http://pay"},
        {"key": "CART_URL", "wrong": "cart.default", "right": "http://cart"},
    ],
    "restarting-pods/crashing-version": [
        {"app": "cart", "port": ":8080"},
        {"app": "pay", "port": "8080/tcp"},
        {"app": "web", "port": "http"},
    ],
    "restarting-pods/killing-probe": [
        {"app": "cart", "path": "/healthz", "port": "8081", "error": "connection refused"},
        {"app": "pay", "path": "/health", "port": "8080", "error": "statuscode: 404"},
        {"app": "web", "path": "/healthz", "port": "80", "error": "connection refused"},
    ],
    "restarting-pods/tight-limit": [
        {"app": "web", "limit": "48Mi"},
        {"app": "pay", "limit": "40Mi"},
    ],
    "stuck-release/untolerated-taint": [
        {"key": "dedicated", "value": "web", "effect": "NoSchedule"},
        {"key": "dedicated", "value": "shop", "effect": "NoExecute"},
        {"key": "reserved", "value": "shop", "effect": "NoSchedule"},
    ],
    "unhealthy-node/bad-kubelet-config": [
        {"node": "worker-1", "edit": "s/^kind/ kind/", "mistake": "line 7: mapping values are not allowed"},
        {"node": "worker-3", "edit": "s/Configuration/Config/", "mistake": "no kind .{1,2}KubeletConfig\\b"},
    ],
}


def pick(among: list[Any], *key: object) -> Any:
    """Return the element that a seed and its purpose select."""
    digest = blake2b("\x1f".join(map(str, key)).encode(), digest_size=8).digest()
    return among[int.from_bytes(digest, "big") % len(among)]


def store_variables(apps: Any, schema_editor: Any) -> None:
    """Pick each investigation's values."""
    rows = apps.get_model("on_call", "Investigation").objects
    for pk, alert, cause, seed in list(rows.values_list("pk", "alert", "cause", "seed")):
        choices, cases = CHOICES.get(f"{alert}/{cause}", {}), CASES.get(f"{alert}/{cause}")
        picked = {name: pick(values, seed, cause, name) for name, values in choices.items()}
        picked |= pick(cases, seed, cause) if cases else {}
        rows.filter(pk=pk).update(variables=picked)


class Migration(migrations.Migration):
    """Adds and fills Investigation.variables."""

    dependencies = (("on_call", "0002_investigation_changed_at"),)

    operations = (
        migrations.AddField(
            "investigation",
            "variables",
            models.JSONField(default=dict, db_default=models.Value({}, models.JSONField())),
        ),
        migrations.RunPython(store_variables, migrations.RunPython.noop),
    )
