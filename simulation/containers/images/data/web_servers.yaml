# Web servers and proxies. Sources: the images' Dockerfiles.

- name: nginx
  aliases: public.ecr.aws/nginx/nginx
  requests_per_core: 10000
  tags: &nginx-tags latest stable mainline
  versions: &nginx-versions >-
    1.7.0-12 1.8.0-1 1.9.0-15 1.10.0-3 1.11.0-13 1.12.0-2 1.13.0-12 1.14.0-2 1.15.0-12 1.16.0-1 1.17.0-10 1.18.0
    1.19.0-10 1.20.0-2 1.21.0-6 1.22.0-1 1.23.0-4 1.24.0 1.25.0-5 1.26.0-3 1.27.0-5 1.28-31.0-15
  suffixes: &nginx-suffixes alpine alpine3.* jessie stretch buster bullseye bookworm trixie slim perl otel
  size: 72Mi
  base: debian
  programs: curl envsubst gettext nginx nginx-debug njs openssl
  paths: >-
    /docker-entrypoint.d/* /etc/nginx/ /etc/nginx/modules/* /usr/share/nginx/html/ /var/cache/nginx/*
    /var/log/nginx/access.log /var/log/nginx/error.log
  files:
    /etc/nginx/nginx.conf: |

      user  nginx;
      worker_processes  auto;

      error_log  /var/log/nginx/error.log notice;
      pid        /run/nginx.pid;

      events {
          worker_connections  1024;
      }

      http {
          include       /etc/nginx/mime.types;
          default_type  application/octet-stream;

          log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                            '$status $body_bytes_sent "$http_referer" '
                            '"$http_user_agent" "$http_x_forwarded_for"';
          access_log  /var/log/nginx/access.log  main;

          sendfile           on;
          keepalive_timeout  65;

          include /etc/nginx/conf.d/*.conf;
      }
    /etc/nginx/conf.d/default.conf: |
      server {
          listen       80;
          server_name  localhost;

          location / {
              root   /usr/share/nginx/html;
              index  index.html index.htm;
          }

          # Show a static page for server errors.
          error_page   500 502 503 504  /50x.html;
          location = /50x.html {
              root   /usr/share/nginx/html;
          }
      }
    /etc/nginx/mime.types: |
      types {
          text/html               html htm;
          text/css                css;
          text/plain              txt;
          text/xml                xml;
          application/javascript  js;
          application/json        json;
          image/gif               gif;
          image/jpeg              jpg;
          image/png               png;
          image/svg+xml           svg;
          image/x-icon            ico;
      }
    /etc/nginx/fastcgi_params: |
      fastcgi_param  REQUEST_METHOD  $request_method;
      fastcgi_param  REQUEST_URI     $request_uri;
    /etc/nginx/scgi_params: |
      scgi_param  REQUEST_METHOD  $request_method;
      scgi_param  REQUEST_URI     $request_uri;
    /etc/nginx/uwsgi_params: |
      uwsgi_param  REQUEST_METHOD  $request_method;
      uwsgi_param  REQUEST_URI     $request_uri;
    /usr/share/nginx/html/index.html: |
      <!DOCTYPE html>
      <html>
      <head><title>Welcome to nginx!</title></head>
      <body>
      <h1>Welcome to nginx!</h1>
      <p>This is the image's default page. Replace index.html to serve your own.</p>
      </body>
      </html>
    /usr/share/nginx/html/50x.html: |
      <!DOCTYPE html>
      <html>
      <head><title>Error</title></head>
      <body>
      <h1>An error occurred.</h1>
      <p>This page is unavailable right now. The error log says why.</p>
      </body>
      </html>
  entrypoint: [/docker-entrypoint.sh]
  command: [nginx, -g, "daemon off;"]
  startup_time: 300ms
  ports: 80
  server: nginx
  log: |
    /docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration
    /docker-entrypoint.sh: Looking for shell scripts in /docker-entrypoint.d/
    /docker-entrypoint.sh: Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh
    /docker-entrypoint.sh: Launching /docker-entrypoint.d/20-envsubst-on-templates.sh
    /docker-entrypoint.sh: Configuration complete; ready for start up
  by_tag:
    "*alpine*": {base: alpine, paths: /usr/share/zoneinfo/*}
    # Images before 1.18 have no entrypoint script, and start silently.
    "1.[7-9]*": {log: ""}
    "1.1[0-7]*": {log: ""}

- name: nginxinc/nginx-unprivileged
  aliases: ghcr.io/nginx/nginx-unprivileged quay.io/nginx/nginx-unprivileged
  extends: nginx
  tags: *nginx-tags
  versions: *nginx-versions
  suffixes: *nginx-suffixes
  user: "101"
  ports: 8080
  files:
    /etc/nginx/conf.d/default.conf: |
      server {
          listen       8080;
          server_name  localhost;

          location / {
              root   /usr/share/nginx/html;
              index  index.html index.htm;
          }

          # Show a static page for server errors.
          error_page   500 502 503 504  /50x.html;
          location = /50x.html {
              root   /usr/share/nginx/html;
          }
      }

- name: registry.k8s.io/nginx-slim
  extends: nginx
  tags: latest
  versions: 0.1-27
  size: 40Mi
  base: ubuntu
  incomplete: programs paths
  entrypoint: []
  log: ""
  startup_time: 500ms

# The frontend in "Connect a Frontend to a Backend Using Services".
- name: gcr.io/google-samples/hello-frontend
  extends: nginx
  incomplete: programs paths
  log: ""
  files:
    /etc/nginx/conf.d/default.conf: |
      upstream Backend {
          server hello;
      }

      server {
          listen 80;

          location / {
              proxy_pass http://Backend;
          }
      }

- name: httpd
  requests_per_core: 10000
  tags: latest
  versions: 2.2.0-34 2.4.0-66
  suffixes: alpine alpine3.* jessie stretch buster bullseye bookworm trixie
  size: 58Mi
  base: debian
  programs: ab apachectl apxs htdbm htdigest htpasswd httpd rotatelogs
  paths: /usr/local/apache2/* /usr/local/apache2/htdocs/
  files:
    /usr/local/apache2/htdocs/index.html: "<html><body><h1>It works!</h1></body></html>\n"
  command: [httpd-foreground]
  workdir: /usr/local/apache2
  startup_time: 400ms
  ports: 80
  server: httpd
  by_tag:
    "*alpine*": {base: alpine, programs: perl}

- name: tomcat
  tags: latest
  versions: 6-7.0.0-109 8.0-5.0-100 9.0.0-115 10.0-1.0-55 11.0.0-25
  suffixes: jdk* jre* temurin corretto openjdk alpine slim al2 focal jammy noble buster bullseye
  size: 180Mi
  programs: java sh
  command: [catalina.sh, run]
  startup_time: 4s
  ports: 8080
  server: tomcat
  workdir: /usr/local/tomcat
  env: {CATALINA_HOME: /usr/local/tomcat}
  paths: /usr/local/tomcat/bin/* /usr/local/tomcat/conf/* /usr/local/tomcat/lib/* /usr/local/tomcat/logs/*
  files:
    /usr/local/tomcat/webapps/: ""
    /usr/local/tomcat/webapps.dist/ROOT/index.jsp: &tomcat-page |
      <html><head><title>Apache Tomcat</title></head><body><h1>You've successfully installed Tomcat.</h1></body></html>
    /usr/local/tomcat/webapps.dist/docs/WEB-INF/: ""
    /usr/local/tomcat/webapps.dist/examples/WEB-INF/: ""
    /usr/local/tomcat/webapps.dist/host-manager/WEB-INF/: ""
    /usr/local/tomcat/webapps.dist/manager/WEB-INF/: ""
  by_tag:
    # Images from before 2020 come with the default apps deployed.
    "6*": &tomcat-deployed
      server: ""
      files: {/usr/local/tomcat/webapps/ROOT/index.jsp: *tomcat-page}
    "*alpine*": *tomcat-deployed
    "7.0.[5-9]*": *tomcat-deployed
    "8.0*": *tomcat-deployed
    "8.5.?": *tomcat-deployed
    "8.5.[1-4]?": *tomcat-deployed
    "8.5.[1-4]?-*": *tomcat-deployed
    "9.0.?": *tomcat-deployed
    "9.0.[12]?": *tomcat-deployed
    "9.0.[12]?-*": *tomcat-deployed

- name: traefik
  tags: latest
  versions: 1.0-7.0-34 2.0-11.0-34 3.0-7.0-20 v1.0-7.0-34 v2.0-11.0-34 v3.0-7.0-20
  suffixes: alpine
  size: 45Mi
  startup_time: 800ms
  ports: 80 443
