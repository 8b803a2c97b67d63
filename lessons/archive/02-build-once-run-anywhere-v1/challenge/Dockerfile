FROM python:3.13-slim
WORKDIR /app
RUN pip install flask
COPY menu.py .
CMD ["python", "menu.py"]
