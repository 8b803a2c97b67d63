# apiVersion: apps/v1
# kind: Deployment
# metadata: {name: cart}
# spec:
#   replicas: 3
#   selector: {matchLabels: {app: cart}}
#   template:
#     metadata: {labels: {app: cart}}
#     spec:
#       containers:
#         - image: shop.local/cart:1.5
#           name: cart
