apiVersion: batch/v1
kind: Job
metadata:
  name: dump
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: dump
        image: postgres:18
        command: [psql, -h, db, -U, shop, -c, SELECT * FROM orders]
        env:
        - {name: PGPASSWORD, value: last-years-password}
