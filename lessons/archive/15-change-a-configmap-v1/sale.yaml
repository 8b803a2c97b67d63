apiVersion: v1
kind: ConfigMap
metadata:
  name: sale
data:
  BANNER: 10% OFF
