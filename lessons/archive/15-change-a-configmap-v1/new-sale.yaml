apiVersion: v1
