# The address of the payment service is mistyped.
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: shop}
  data: {CART_URL: "http://cart", DB_HOST: db, PAY_URL: "http://payy"}
