apiVersion: batch/v1
kind: Job
metadata: {name: migrate, labels: {tier: migration}}
spec:
  # A Job can't be changed, so it has to be gone before the next update.
  ttlSecondsAfterFinished: 60
  backoffLimit: 20
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: migrate
          image: clusterlab
          command: [python, manage.py, migrate]
