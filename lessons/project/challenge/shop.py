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
