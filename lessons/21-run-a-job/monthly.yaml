# A CronJob that runs once a month.
manifests: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: renew
    # Without this, kubectl prints a long warning when the learner applies renew.yaml.
    annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}
  spec:
    schedule: "0 9 1 * *"
    # Otherwise, a new schedule starts a Job for a time that has passed, and even a long interval can overlap.
    startingDeadlineSeconds: 10
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: order
              image: curlimages/curl
              command: [sh, -ec]
              args:
              - |
                curl -sS web/orders | grep Mina && exit
                sleep 150  # Charge her card.
                curl -sS web/orders -d name=Mina
