# These proxies are slower than the lesson's, so its 5-second sleep is too short.
empty: true
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
entryNodes: true
settings: {records_shutdowns: true, endpoint_removal_delay: 8000}
images:
  - name: shop.local/billing
    tags: "1.0"
    size: 10Mi
    base: alpine
    ports: 8080
    startup_time: 1s
    stop_time: 0s
    cleanup_time: 32s
    pages:
      /: {title: Billing, body: Welcome to the shop.}
      /ready: {body: ok, is_health_check: true}
  - name: shop.local/tickets
    tags: "1.0"
    size: 10Mi
    base: alpine
    ports: 8080
    startup_time: 1s
    stop_time: 0s
    cleanup_time: 38s
    pages:
      /: {title: Tickets, body: Welcome to the shop.}
      /ready: {body: ok, is_health_check: true}
