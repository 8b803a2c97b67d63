# The lab's own shop.

- name: shop.local/web
  tags: &tags latest 1 1.0 1.1 1.2 1.3 1.4 1.5 2 2.0
  size: 48Mi
  base: debian
  incomplete: programs paths
  startup_time: 1s
  stop_time: 1500ms
  memory: 64Mi
  memory_per_request: 1Mi
  server: shop-v1

- {name: shop.local/cart, extends: shop.local/web, tags: *tags, size: 64Mi, startup_time: 2s, memory: 96Mi}
- {name: shop.local/pay, extends: shop.local/web, tags: *tags, size: 90Mi, startup_time: 20s, memory: 128Mi}
- {name: shop.local/catalog, extends: shop.local/web, tags: *tags, startup_time: 300ms, stop_time: 600ms, memory: 256Mi}
- {name: shop.local/report, extends: shop.local/web, tags: *tags, size: 40Mi}
