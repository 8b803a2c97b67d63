# An empty cluster, and a CronJob that packs one parcel a month.
empty: true
manifests: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: pack
    # Without this, kubectl prints a long warning when the learner applies schedule.yaml.
    annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}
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
