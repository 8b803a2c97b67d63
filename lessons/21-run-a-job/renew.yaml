apiVersion: batch/v1
kind: CronJob
metadata:
  name: renew
spec:
  schedule: "* * * * *"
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
