# Follows the same steps as `make run`: create a virtual environment, install the requirements,
# compile the translations and bundle the browser packages.
FROM python:3.13-slim-bookworm
RUN useradd --create-home clusterlab
WORKDIR /srv/clusterlab
COPY requirements.txt .
RUN python -m venv .venv && .venv/bin/pip install --no-cache-dir -r requirements.txt
COPY . .
RUN .venv/bin/python -m tools.words && .venv/bin/python -m tools.vendor && rm -rf node_modules
# Use a temporary state folder: loading the settings writes a secret key, which must stay out of the image.
RUN state=$(mktemp -d) && CLUSTERLAB_STATE=$state .venv/bin/python manage.py collectstatic --noinput && mkdir .run && mv $state/staticfiles .run/ && rm -r $state
# Large clusters take seconds to create, so build them into the image.
RUN state=$(mktemp -d) && CLUSTERLAB_STATE=$state .venv/bin/python manage.py prepare && mv $state/new-labs .run/ && rm -r $state
RUN chown -R clusterlab .
USER clusterlab
ENV PATH=/srv/clusterlab/.venv/bin:$PATH CLUSTERLAB_STATE=/srv/clusterlab/.run
EXPOSE 8000
CMD ["daphne", "-e", "tcp:8000:interface=0.0.0.0:backlog=1024", "--no-server-name", "-v", "0", "--websocket-max-message-size", "4194304", "--websocket-max-frame-size", "4194304", "clusterlab.asgi:application"]
