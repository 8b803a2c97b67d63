# Version 2 of the lab's shop. docs/apps.md lists its settings.

- name: shop.local/v2/web
  tags: &tags latest 2.0 2.1
  size: 52Mi
  base: alpine
  programs: curl shop
  command: [shop]
  startup_time: 1s
  stop_time: 1500ms
  memory: 64Mi
  ports: 8080
  server: shop-web

- {name: shop.local/v2/cart, extends: shop.local/v2/web, tags: *tags, startup_time: 2s, server: shop-backend}
- {name: shop.local/v2/pay, extends: shop.local/v2/web, tags: *tags, startup_time: 3s, server: shop-backend}
- {name: shop.local/v2/booking, extends: shop.local/v2/cart, tags: *tags, stop_time: 0s}

# The log collector in the lesson on DaemonSets. It listens on no port.
- {name: shop.local/v2/logs, tags: "2.0", size: 20Mi, startup_time: 500ms}
