# The shop's image has its code, but neither Python nor Flask.
title: An incomplete image
servers: [{name: laptop}]
server: {cpu: "4", memory: 8Gi}
balancer: {shop.local/: 8080}
files:
  Dockerfile: |
    FROM debian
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
runs:
  - docker build -q -t shop .
  # This gives the first try a container to remove.
  - docker create --name shop shop
