"""HTTPS on loopback: a throwaway certificate authority, and a proxy that stands in for a school's nginx."""

import asyncio
import contextlib
import ipaddress
import re
import socket
import ssl
import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

LMS_HOST, TOOL_HOST, OTHER_HOST = "lms.test", "clusterlab.test", "elsewhere.test"
"""Browsers treat two ports of one host as the same site, so each site needs its own name."""


class Certificates:
    """`authority` is the file to trust. `server` holds a key and a certificate for all of the test sites."""

    def __init__(self, folder: Path, *, has_key_usage: bool = True) -> None:
        self.authority, self.server = folder / "authority.pem", folder / "server.pem"
        authority_key, key = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
        now = datetime.now(UTC)

        def issue(
            name: str, holder: ec.EllipticCurvePrivateKey, *extensions: x509.ExtensionType
        ) -> bytes:
            builder = x509.CertificateBuilder(
                issuer_name=x509.Name.from_rfc4514_string("CN=Test authority"),
                subject_name=x509.Name.from_rfc4514_string(f"CN={name}"),
                public_key=holder.public_key(),
                serial_number=x509.random_serial_number(),
                not_valid_before=now - timedelta(days=1),
                not_valid_after=now + timedelta(days=7),
            )
            # Python 3.13 and later require the key identifiers, and the authority's key usage.
            for extension in (
                x509.SubjectKeyIdentifier.from_public_key(holder.public_key()),
                x509.AuthorityKeyIdentifier.from_issuer_public_key(authority_key.public_key()),
                *extensions,
            ):
                builder = builder.add_extension(
                    extension, isinstance(extension, x509.BasicConstraints)
                )
            return builder.sign(authority_key, hashes.SHA256()).public_bytes(Encoding.PEM)

        usage = [x509.KeyUsage(*[False] * 5, True, *[False] * 3)] if has_key_usage else []
        self.authority.write_bytes(
            issue("Test authority", authority_key, x509.BasicConstraints(True, None), *usage)
        )
        names = [
            *map(x509.DNSName, (LMS_HOST, TOOL_HOST, OTHER_HOST)),
            x509.IPAddress(ipaddress.ip_address("127.0.0.1")),
        ]
        self.server.write_bytes(
            key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
            + issue("Test sites", key, x509.SubjectAlternativeName(names))
        )

    @property
    def environ(self) -> dict[str, str]:
        """Variables that make requests and urllib trust the authority, and connect without a proxy."""
        return {
            "REQUESTS_CA_BUNDLE": str(self.authority),
            "SSL_CERT_FILE": str(self.authority),
            "no_proxy": "127.0.0.1",
        }


async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.suppress(OSError), contextlib.closing(writer):
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()


async def copy_requests(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Forward requests with X-Forwarded-Proto added, until the connection ends or becomes a WebSocket."""
    with contextlib.suppress(OSError, asyncio.IncompleteReadError), contextlib.closing(writer):
        while True:
            head = await reader.readuntil(b"\r\n\r\n")
            length = re.search(rb"(?im)^content-length: *(\d+)", head)
            body = await reader.readexactly(int(length[1])) if length else b""
            writer.write(head[:-2] + b"X-Forwarded-Proto: https\r\n\r\n" + body)
            if re.search(rb"(?im)^upgrade:", head):
                return await copy(reader, writer)


@contextlib.contextmanager
def https_proxy(port: int, upstream_port: int, certificates: Certificates) -> Iterator[None]:
    """Accept HTTPS on one loopback port and forward it to another as HTTP."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificates.server)

    async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError, asyncio.CancelledError), contextlib.closing(writer):
            responses, requests = await asyncio.open_connection("127.0.0.1", upstream_port)
            await asyncio.gather(copy_requests(reader, requests), copy(responses, writer))

    async def serve() -> None:
        server = await asyncio.start_server(forward, sock=listener, ssl=context)
        await asyncio.to_thread(stop.wait)
        server.close()

    listener, stop = socket.create_server(("127.0.0.1", port)), threading.Event()
    thread = threading.Thread(target=asyncio.run, args=[serve()])
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join()
