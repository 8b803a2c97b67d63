apiVersion: batch/v1
kind: CronJob
metadata:
  name: {app}
spec:
  schedule: "0 0 1 1 *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: work
              image: busybox
              command: [sleep, "40"]
