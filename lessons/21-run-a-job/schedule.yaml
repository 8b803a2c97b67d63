apiVersion: batch/v1
kind: CronJob
metadata:
  name: pack
spec:
  schedule: "0 9 1 * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: pack
              image: busybox
              command: [sleep, "10"]
