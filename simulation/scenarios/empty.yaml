# The default cluster without the shop. DNS and the ingress controller are running.
extends: default
empty: true
title: An empty cluster
settings: {proxy_connect_timeout_s: 0}
