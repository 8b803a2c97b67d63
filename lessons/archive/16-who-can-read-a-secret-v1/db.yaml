apiVersion: v1
kind: Secret
metadata:
  name: db
type: Opaque
stringData:
  password: ___
