"""Runs Daphne on a port that other Daphne processes also listen on. Linux spreads new connections among them.

Usage: python -m clusterlab.runtime.site.shared_port HOST PORT DAPHNE_ARGUMENTS...
"""

import socket
import sys

from daphne.cli import CommandLineInterface
from daphne.server import Server, reactor

from clusterlab.addresses import address_family
from clusterlab.runtime import limits


def main(host: str, port: str, *arguments: str) -> None:
    """Serve until a signal arrives."""

    class SharedPortServer(Server):
        def run(self) -> None:
            # Twisted's endpoints can't set SO_REUSEPORT.
            self.endpoints: list[str] = []
            self.ready_callable = self.listen
            super().run()

        def listen(self) -> None:
            with socket.create_server(
                (host, int(port)),
                family=address_family(host),
                backlog=limits.CONNECTIONS_WAITING_MAX,
                reuse_port=True,
                dualstack_ipv6=host == "::",
            ) as listener:
                listener.setblocking(False)
                reactor.adoptStreamPort(listener.fileno(), listener.family, self.http_factory)

    command = CommandLineInterface()
    command.server_class = SharedPortServer
    command.run(arguments)


if __name__ == "__main__":
    main(*sys.argv[1:])
