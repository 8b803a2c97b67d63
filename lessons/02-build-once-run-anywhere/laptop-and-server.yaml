# An app on a laptop, and a server that doesn't have it yet.
title: A laptop and a server
servers: [{name: laptop}, {name: server}]
server: {cpu: "4", memory: 8Gi}
balancer: {shop.local/: 8080}
files:
  Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    # Install Flask on the next line.

    COPY shop.py .
    CMD ["python", "shop.py"]
  shop.py: |
    from flask import Flask

    PAGE = """
    <h1>My shop</h1>
    <p>Shoes for every day.</p>
    """

    app = Flask(__name__)


    @app.route("/")
    def home():
        return PAGE


    app.run(host="0.0.0.0", port=8080)
