"""ServiceAccount JSON Web Tokens.

A token has the format and claims of a real one. Its signature is fake, because nothing here verifies it.
"""

import base64
import json

from simulation.kernel.dice import Dice
from simulation.kernel.units import Instant
from simulation.kube.rules.names import generate_uid

SIGNATURE_BYTES = 256
CA_CERTIFICATE = "-----BEGIN CERTIFICATE-----\nThe certificate of a simulated cluster.\n-----END CERTIFICATE-----\n"


def generate_token(dice: Dice, claims: dict[str, object], name: str, now: Instant) -> str:
    """Return a token with these claims for the named ServiceAccount."""
    header = {"alg": "RS256", "kid": generate_uid(dice, "key", "", "service-account", 0)}
    parts = [json.dumps(each, separators=(",", ":")).encode() for each in (header, claims)]
    signature = bytes(
        dice.below(256, "signature", name, now, number) for number in range(SIGNATURE_BYTES)
    )
    return ".".join(
        base64.urlsafe_b64encode(each).decode().rstrip("=") for each in (*parts, signature)
    )
