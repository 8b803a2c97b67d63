FROM python:3.14-slim-trixie AS build
WORKDIR /srv/clusterlab
COPY requirements.txt requirements-node.txt ./
# Node only bundles the pages, so it's installed outside the folder that the image gets.
RUN python -m venv /tmp/node && /tmp/node/bin/pip install --no-cache-dir -r requirements-node.txt
RUN python -m venv .venv && .venv/bin/pip install --no-cache-dir -r requirements.txt
COPY . .
RUN .venv/bin/python -m tools.words && PATH=/tmp/node/bin:$PATH .venv/bin/python -m tools.vendor && rm -rf node_modules
# Without SECRET_KEY, loading the settings would write a real key into the image.
ENV CLUSTERLAB_STATE=prebuilt SECRET_KEY=only-for-the-build
RUN .venv/bin/python manage.py collectstatic --noinput
# Containers can't write here, so cache the bytecode, large clusters, lessons and tasks now.
RUN .venv/bin/python -m compileall -q clusterlab simulation && .venv/bin/python manage.py prepare
RUN .venv/bin/python manage.py shell -v 0 -c "from clusterlab.preload import preload; from clusterlab.content.tasks.registry import all_tasks; preload(); all_tasks()"
RUN chmod -R a+rX .

FROM python:3.14-slim-trixie
WORKDIR /srv/clusterlab
COPY --from=build /srv/clusterlab .
RUN useradd --create-home --uid 1000 clusterlab && install -d -o clusterlab .run
USER 1000
ENV PATH=/srv/clusterlab/.venv/bin:$PATH CLUSTERLAB_STATE=/srv/clusterlab/.run CLUSTERLAB_STATIC=/srv/clusterlab/prebuilt/staticfiles
EXPOSE 8000
CMD ["daphne", "-e", "tcp:8000:interface=0.0.0.0:backlog=1024", "--no-server-name", "-v", "0", "--websocket-max-message-size", "4194304", "--websocket-max-frame-size", "4194304", "clusterlab.asgi:application"]
