# Two apps built on the same layers. `web` is already running on the server; `cart` is in the registry.
title: Two programs
servers: [{name: laptop}, {name: server}]
server: {cpu: "4", memory: 8Gi}
balancer: {shop.local/: 8080}
files:
  Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    RUN pip install flask
    COPY cart.py .
    CMD ["python", "cart.py"]
  cart.py: |
    from flask import Flask

    app = Flask(__name__)


    @app.route("/")
    def home():
        return "Your cart is empty"


    app.run(host="0.0.0.0", port=8080)
  web.Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    RUN pip install flask
    COPY web.py .
    CMD ["python", "web.py"]
  web.py: |
    from flask import Flask

    app = Flask(__name__)


    @app.route("/")
    def home():
        return "Welcome"


    app.run(host="0.0.0.0", port=8080)
runs:
  - docker build -q -f web.Dockerfile -t shop.local/web:1 .
  - docker push -q shop.local/web:1
  - docker build -q -t shop.local/cart:1 .
  - docker push -q shop.local/cart:1
  - docker -c server run -q -d --name web -p 8080:8080 shop.local/web:1
