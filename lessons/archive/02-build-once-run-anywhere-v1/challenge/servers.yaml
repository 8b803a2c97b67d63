title: A laptop and a server
servers: [{name: laptop}, {name: server}]
server: {cpu: "4", memory: 8Gi}
balancer: {shop.local/: 8080}
load: {shop.local/: 1}
files:
  Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    RUN pip install flask
    COPY menu.py .
    CMD ["python", "menu.py"]
  menu.py: |
    from flask import Flask

    app = Flask(__name__)


    @app.route("/")
    def home():
        return "Today: soup"


    app.run(host="0.0.0.0", port=8080)
runs:
  - docker build -q -t shop.local/menu:1 .
  - docker push -q shop.local/menu:1
  - docker -c server run -q -d --name menu -p 8080:8080 shop.local/menu:1
