# Example. Write yours without the #.
# apiVersion: v1
# kind: PersistentVolumeClaim
# metadata:
#   name: photos
# spec:
#   storageClassName: standard
#   accessModes: [ReadWriteOnce]
#   resources:
#     requests:
#       storage: 1Gi
