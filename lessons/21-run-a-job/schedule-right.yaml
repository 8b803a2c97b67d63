apiVersion: batch/v1
kind: CronJob
metadata:
  name: pack
spec:
  schedule: "30 3 * * *"
  jobTemplate:
    spec:
      completions: 6
      parallelism: 3
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: pack
              image: busybox
              command: [sleep, "10"]
