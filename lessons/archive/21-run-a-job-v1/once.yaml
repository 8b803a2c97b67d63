apiVersion: batch/v1
kind: Job
metadata:
  name: mug
spec:
  backoffLimit: ___
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: order
        image: curlimages/curl
        command: [sh, -ec]
        args:
        - |
          # 1. Order the mug.
          curl -sS web/orders -d name=Mina
          # 2. Email the receipt.
          curl -sS mail/send -d to=Mina
