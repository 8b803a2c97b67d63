apiVersion: batch/v1
kind: Job
metadata:
  name: caps
spec:
  completions: 6
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: order
        image: curlimages/curl
        command: [sh, -ec]
        args:
        - |
          sleep 15
          curl -sS web/orders -d item=cap
