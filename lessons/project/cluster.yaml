# An empty cluster, and the starter files for a learner who has none of their own.
# The ingress controllers run on entry nodes, so that losing a worker only affects the learner's pods.
empty: true
title: Your shop
workers: [{zone: a, pool: workers}, {zone: b, pool: workers}, {zone: a, pool: workers}]
entryNodes: true
files:
  Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    RUN ___
    COPY ___ .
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
