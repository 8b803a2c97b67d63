# Each worker has room for four 400m pods.
empty: true
title: Your shop
controlPlane: [{zone: c}, {zone: c}, {zone: c}]
workers: [{zone: a}, {zone: a}, {zone: b}, {zone: b}]
entryNodes: true
settings: {endpoint_removal_delay: 3000}
images:
  - {name: shop.local/new/web, extends: shop.local/web, startup_time: 45s}
  - {name: shop.local/new/pay, extends: shop.local/pay, stop_time: 0s}
