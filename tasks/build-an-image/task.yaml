topic: workloads
level: medium
kind: build
minutes: 8
lesson: build-once-run-anywhere
choices:
  ns: [pricing, loyalty, logistics, support]
  app: [quotes, coupons, tracking, returns]
  tag: ["1.2.0", "2.0.1", "3.4.0"]
  port: ["8000", "8080", "9090"]
files: [Dockerfile, app.py, requirements.txt]
setup:
  - kubectl create namespace {ns}
healthy: ["{ns}/{app}"]
checks:
  image:
    points: 3
    given: pushed("shop.local/{app}:{tag}")
    do:
      - kubectl run grader-app --image=shop.local/{app}:{tag} --image-pull-policy=Always
      - kubectl run grader-client --image=curlimages/curl:8.10.1 --command -- sleep infinity
    expect: >-
      pods("grader-app").filter(p, p.ready).exists(p,
      request("http://" + p.ip + ":{port}", "grader-client").body.contains("{app} {tag} is running on grader-app"))
    near:
      not-pushed: '!pushed("shop.local/{app}:{tag}")'
      exits: pod("grader-app").restarts > 0
      no-response: pods("grader-app").exists(p, p.ready && request("http://" + p.ip + ":{port}", "grader-client").code == 0)
    values:
      body: pods("grader-app").filter(p, p.ready).map(p, request("http://" + p.ip + ":{port}", "grader-client").body)
      code: pod("grader-app").lastExitCode
  user:
    points: 1
    given: pushed("shop.local/{app}:{tag}")
    do:
      - kubectl run grader-user --image=shop.local/{app}:{tag} --image-pull-policy=Always --restart=Never --command -- id -u
    expect: log("grader-user").matches("^[1-9][0-9]*\\s*$")
    within: 40s
    values:
      id: log("grader-user")
  deployment:
    points: 2
    do:
      - kubectl run grader-client --image=curlimages/curl:8.10.1 --command -- sleep infinity
    expect: >-
      deployment("{ns}/{app}").replicas == 2 && deployment("{ns}/{app}").ready == 2
      && deployment("{ns}/{app}").images.exists(i, (i + "@").startsWith("shop.local/{app}:{tag}@"))
      && pods("{ns}/{app}").filter(p, p.ready
      && request("http://" + p.ip + ":{port}", "grader-client").body.contains("{app} {tag} is running on " + p.name)).size() >= 2
    within: 30s
    near:
      missing: '!deployment("{ns}/{app}").exists'
      no-page: >-
        deployment("{ns}/{app}").ready == 2 && deployment("{ns}/{app}").image == "shop.local/{app}:{tag}"
      crashing: pods("{ns}/{app}").exists(p, p.restarts > 0)
    values:
      count: deployment("{ns}/{app}").ready
      images: deployment("{ns}/{app}").images
solution:
  - |
    cat > Dockerfile <<EOF
    FROM python:3.13-slim
    WORKDIR /app
    COPY requirements.txt .
    RUN pip install --no-cache-dir -r requirements.txt
    COPY app.py .
    USER 10001
    CMD ["python", "app.py"]
    EOF
  - docker build -t shop.local/{app}:{tag} .
  - docker push shop.local/{app}:{tag}
  - kubectl -n {ns} create deployment {app} --image=shop.local/{app}:{tag} --replicas=2
  - kubectl -n {ns} rollout status deployment/{app}
also:
  - - |
      cat >> Dockerfile <<EOF
      COPY . .
      RUN pip install -r requirements.txt gunicorn && useradd runner
      USER runner
      ENTRYPOINT ["gunicorn", "--bind", "0.0.0.0:{port}", "app:app"]
      EOF
    - docker build -t draft .
    - docker tag draft shop.local/{app}:{tag}
    - docker push shop.local/{app}:{tag}
    - kubectl -n {ns} create deployment {app} --image=shop.local/{app}:{tag} --port={port}
    - kubectl -n {ns} scale deployment {app} --replicas=2
partial:
  command-in-the-deployment:
    earns: [deployment]
    do:
      - printf 'COPY . .\nRUN pip install -r requirements.txt\n' >> Dockerfile
      - docker build -t shop.local/{app}:{tag} .
      - docker push shop.local/{app}:{tag}
      - kubectl -n {ns} create deployment {app} --image=shop.local/{app}:{tag} --replicas=2 -- python app.py
  another-image:
    earns: []
    do:
      - echo 'FROM nginx:1.27' > Dockerfile
      - docker build -t shop.local/{app}:{tag} .
      - docker push shop.local/{app}:{tag}
      - kubectl -n {ns} create deployment {app} --image=shop.local/{app}:{tag} --replicas=2
