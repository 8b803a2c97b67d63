"""Ingress manifests, and a certificate for them."""

from simulation.lab.lab import Lab
from tests.support.engine.terminals import typed

NGINX_CLASS = {"controllerName": "gateway.nginx.org/nginx-gateway-controller"}
"""The spec of a GatewayClass that the ingress controller serves."""
KEY = """\
-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg43X8BxXqWTZh6fvb
KgkKjhOnCNKCtcn9PaNfjZ9iBFyhRANCAARX+jbrGaySnVGDKwK8WnZxqZdHPD6r
xmW1mSdxqZlj3G1xT8uLd3zueXwvg8c2BcqNLyZ8wL0gxLBFbu9GSztx
-----END PRIVATE KEY-----
"""
CERTIFICATE = """\
-----BEGIN CERTIFICATE-----
MIIBxDCCAWqgAwIBAgIUTM7AKQFcjUeG9FGmcjhrwqQ4eqswCgYIKoZIzj0EAwIw
JDETMBEGA1UEAwwKc2hvcC5sb2NhbDENMAsGA1UECgwEc2hvcDAgFw0yNjEyMjEw
ODE2NDJaGA8yMTI2MTEyNzA4MTY0MlowJDETMBEGA1UEAwwKc2hvcC5sb2NhbDEN
MAsGA1UECgwEc2hvcDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABFf6NusZrJKd
UYMrArxadnGpl0c8PqvGZbWZJ3GpmWPcbXFPy4t3fO55fC+DxzYFyo0vJnzAvSDE
sEVu70ZLO3GjeDB2MB0GA1UdDgQWBBTuL8x4hfZY9wC0cNAyt1+hUade4DAfBgNV
HSMEGDAWgBTuL8x4hfZY9wC0cNAyt1+hUade4DAPBgNVHRMBAf8EBTADAQH/MCMG
A1UdEQQcMBqCCnNob3AubG9jYWyCDCouc2hvcC5sb2NhbDAKBggqhkjOPQQDAgNI
ADBFAiEA8+PYQBgktBF83GRUfWsbES5BFs6y4X+EHk9WVZXPhcMCIAOxFj3r+Q7b
E5lmhLUYDJQwEUEcFf3Xk4XSI3tEYMkb
-----END CERTIFICATE-----
"""
"""A pair of `openssl req -x509`, for shop.local and *.shop.local; it opens nothing."""


def an_ingress(name: str, host: str, path: str = "/", to: str = "web", **annotations: str) -> str:
    """Return the manifest of an Ingress; annotations are those of nginx, with _ for -."""
    given = "".join(
        f"    nginx.ingress.kubernetes.io/{each.replace('_', '-')}: {value!r}\n"
        for each, value in annotations.items()
    )
    return (
        "apiVersion: networking.k8s.io/v1\nkind: Ingress\n"
        f"metadata:\n  name: {name}\n  annotations:\n    about: test\n{given}"
        "spec:\n  rules:\n"
        f"  - host: {host}\n    http: {{paths: [{{path: {path!r}, pathType: ImplementationSpecific, "
        f"backend: {{service: {{name: {to}, port: {{number: 80}}}}}}}}]}}\n"
    )


def made(lab: Lab, line: str) -> None:
    """Type a line, and let the ingress controllers hear of what it made."""
    assert typed(lab, line).status == 0
    lab.advance(lab.now + 1_000)
