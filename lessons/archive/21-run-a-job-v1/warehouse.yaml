# An empty cluster, and the Job that the sliders edit.
empty: true
files:
  pack.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: pack
    spec:
      completions: 1
      parallelism: 1
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          containers:
            - name: pack
              image: busybox
              command: [sleep, "10"]
