# A small shop before Kubernetes: two Docker servers, with nothing that manages them.
#
# `web` runs on only one server, and users reach whichever server responds on port 8080. The files
# are ready for `docker build`.
title: Two servers
servers: [{name: server-a}, {name: server-b}]
server: {cpu: "4", memory: 8Gi}
balancer: {shop.local/: 8080}
load: {shop.local/: 120}
runs:
  - docker -c server-a run -d --name web -p 8080:8080 --restart always shop.local/web:1.4
files:
  Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    RUN pip install flask
    COPY shop.py .
    CMD ["python", "shop.py"]
  shop.py: |
    from flask import Flask

    app = Flask(__name__)


    @app.route("/")
    def home():
        return "Welcome to the shop, version 1"


    print("The shop opens")
    app.run(host="0.0.0.0", port=8080)
