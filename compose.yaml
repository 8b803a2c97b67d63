# A full deployment: web server, lab hosts, background workers, Valkey and Postgres. See docs/installing.md.
x-app: &app
  build: .
  # Set APP_IMAGE to use an image from a registry instead of building one.
  image: ${APP_IMAGE:-}
  environment: &env
    DATABASE_URL: postgres://clusterlab@postgres/clusterlab
    # Kept out of the URL so that the password can contain characters such as a slash.
    PGPASSWORD: ${DB_PASSWORD:?set DB_PASSWORD}
    REDIS_URL: redis://redis:6379/0
    SECRET_KEY: ${SECRET_KEY:?set SECRET_KEY}
    # Listen on every interface in the container. The published port controls who can connect.
    HOST: 0.0.0.0
    ALLOWED_HOSTS: ${ALLOWED_HOSTS:-localhost}
    CSRF_TRUSTED_ORIGINS: ${CSRF_TRUSTED_ORIGINS:-}
    USE_X_FORWARDED_HOST: ${USE_X_FORWARDED_HOST:-0}
    TRUSTED_PROXIES: ${TRUSTED_PROXIES:-0}
    BEHIND_TLS: ${BEHIND_TLS:-0}
    KUBECTL_OVER_HTTP: ${KUBECTL_OVER_HTTP:-0}
    LABS_KEPT_DAYS: ${LABS_KEPT_DAYS:-200}
    LABS_PER_HOUR: ${LABS_PER_HOUR:-600}
    CLUSTERLAB_EXAMPLES_URL: ${CLUSTERLAB_EXAMPLES_URL:-}
    CLUSTERLAB_EXAM_TASKS: ${CLUSTERLAB_EXAM_TASKS:-16}
    CLUSTERLAB_EXAM_MINUTES: ${CLUSTERLAB_EXAM_MINUTES:-120}
    CLUSTERLAB_HIDE_SOLUTIONS: ${CLUSTERLAB_HIDE_SOLUTIONS:-}
    CLUSTERLAB_OPEN_PRACTICE: ${CLUSTERLAB_OPEN_PRACTICE:-}
    WORKERS_MAX: ${WORKERS_MAX:-1000}
    CLASSES_KEPT_DAYS: ${CLASSES_KEPT_DAYS:-30}
    COURSES_KEPT_DAYS: ${COURSES_KEPT_DAYS:-730}
    EMAIL_HOST: ${EMAIL_HOST:-}
    EMAIL_PORT: ${EMAIL_PORT:-25}
    EMAIL_HOST_USER: ${EMAIL_HOST_USER:-}
    EMAIL_HOST_PASSWORD: ${EMAIL_HOST_PASSWORD:-}
    EMAIL_USE_TLS: ${EMAIL_USE_TLS:-}
    EMAIL_FROM: ${EMAIL_FROM:-clusterlab@localhost}
    METRICS_TOKEN: ${METRICS_TOKEN:-}
    LOG_LEVEL: ${LOG_LEVEL:-WARNING}
    CLUSTERLAB_LESSONS: /srv/lessons
    CLUSTERLAB_IMAGES: /srv/images
    # Empty unless it's set, so that the public certificate authorities are trusted by default.
    REQUESTS_CA_BUNDLE: ${REQUESTS_CA_BUNDLE:+/srv/ca-bundle}
  # Mounts the host paths in these settings, or empty volumes if they aren't set.
  volumes:
    - ${CLUSTERLAB_LESSONS:-lessons}:/srv/lessons:ro
    - ${CLUSTERLAB_IMAGES:-images}:/srv/images:ro
    - ${REQUESTS_CA_BUNDLE:-ca-bundle}:/srv/ca-bundle:ro
  depends_on:
    redis: {condition: service_started}
    migrate: {condition: service_completed_successfully}
  restart: unless-stopped
  # Gives lab hosts time to save their labs before they exit.
  stop_grace_period: 30s
  # Each browser holds about eight connections.
  ulimits:
    nofile: 65536

services:
  migrate:
    <<: *app
    command: python manage.py migrate
    depends_on:
      postgres: {condition: service_healthy}
    restart: "no"
  web:
    <<: *app
    command: sh -c "python manage.py setup_link --port ${PORT:-8000} && exec daphne -e tcp:8000:interface=0.0.0.0:backlog=1024 --no-server-name -v 0 --websocket-max-message-size 4194304 --websocket-max-frame-size 4194304 clusterlab.asgi:application"
    # As with `make run`, only this machine can connect unless HOST says otherwise.
    ports: ["${HOST:-127.0.0.1}:${PORT:-8000}:8000"]
    healthcheck:
      test: [CMD, python, -c, "import urllib.request; urllib.request.urlopen('http://127.0.0.1:8000/healthz')"]
      interval: 10s
  worker:
    <<: *app
    # If one worker dies, the second takes over its labs immediately.
    scale: ${HOST_WORKERS:-2}
    command: sh -c "exec celery -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q host@$$HOSTNAME -n host@%h -l WARNING"
  replay:
    <<: *app
    command: celery -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q replay -n replay@%h -l WARNING
  tasks:
    <<: *app
    command: nice celery -A clusterlab worker -P threads -c 2 --without-gossip --without-mingle -Q tasks -n tasks@%h -l WARNING
  interactive:
    <<: *app
    command: celery -A clusterlab worker -P threads -c 2 --without-gossip --without-mingle -Q interactive -n interactive@%h -l WARNING
  tries:
    <<: *app
    # Each one can use one core.
    scale: ${HEAVY_WORKERS:-2}
    command: nice -n 19 celery -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q tries -n tries@%h -l WARNING
  heavy:
    <<: *app
    # Each one can use one core.
    scale: ${HEAVY_WORKERS:-2}
    command: nice -n 19 celery -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q heavy -n heavy@%h -l WARNING
  beat:
    <<: *app
    command: celery -A clusterlab beat --pidfile= -l WARNING
  redis:
    image: valkey/valkey:9
    command: valkey-server --save "" --appendonly no --maxmemory 512mb --maxmemory-policy noeviction
    restart: unless-stopped
  postgres:
    image: postgres:17
    environment: {POSTGRES_USER: clusterlab, POSTGRES_DB: clusterlab, POSTGRES_PASSWORD: "${DB_PASSWORD:?set DB_PASSWORD}"}
    volumes: [database:/var/lib/postgresql/data]
    healthcheck:
      # Over TCP, because the temporary server that creates the database only listens on a socket.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, clusterlab]
      interval: 2s
      start_period: 5m
    restart: unless-stopped

volumes:
  ca-bundle:
  database:
  images:
  lessons:
