"""The headers that ingress-nginx sends to an app (rootfs/etc/nginx/template/nginx.tmpl)."""

from simulation.kube.network.ingress.annotations.options import Options
from simulation.kube.network.ingress.handler import HTTPS, NginxRequest


def forwarded_headers(
    asked: NginxRequest, options: Options, request_id: str = ""
) -> dict[str, str]:
    """Return a proxied request's headers, including `host`. A client can't forge its address."""
    added = {
        "host": options.upstream_host or asked.host,
        "x-request-id": asked.headers.get("x-request-id", request_id),
        "x-real-ip": asked.address,
        "x-forwarded-for": asked.address,
        "x-forwarded-host": asked.host,
        "x-forwarded-port": "443" if asked.scheme == HTTPS else "80",
        "x-forwarded-proto": asked.scheme,
        "x-forwarded-scheme": asked.scheme,
        "x-scheme": asked.scheme,
        "x-original-forwarded-for": asked.headers.get("x-forwarded-for", ""),
        "x-forwarded-prefix": options.forwarded_prefix if options.rewrite_target else "",
    }
    added = {name: value for name, value in added.items() if value or name == "host"}
    return added | {name: value for name, value in asked.headers.items() if name not in added}
