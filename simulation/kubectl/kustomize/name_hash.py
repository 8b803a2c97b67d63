"""Content hash suffix for the names of ConfigMaps and Secrets."""

import hashlib
import json
from typing import Any

HASHED = str.maketrans("013ae", "ghkmt")
"""Letters that stand for some digits, so that no hash is a word."""


def content_hash(content: dict[str, Any], name: str = "") -> str:
    """Return the hash of a manifest (kubectl's pkg/util/hash); kustomize gives no name."""
    nothing: Any = {} if name else ""
    held = {"data": content.get("data") or nothing, "kind": content["kind"], "name": name}
    if content["kind"] == "Secret":
        held["type"] = content.get("type", "")
    text = json.dumps(held, separators=(",", ":"), sort_keys=True, ensure_ascii=False)
    return hashlib.sha256(text.encode()).hexdigest()[:10].translate(HASHED)
