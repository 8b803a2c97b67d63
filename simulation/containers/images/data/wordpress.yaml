# WordPress, as if it were already installed. Sources: the image's entrypoint script and wp-config-docker.php.

- name: wordpress
  tags: latest cli
  versions: 3-4.0-9.0-30 5.0-9.0-13 6.0-9.0-9
  suffixes: cli php?.? apache fpm alpine
  size: 240Mi
  base: debian
  programs: curl php
  incomplete: programs paths pages
  entrypoint: [docker-entrypoint.sh]
  command: [apache2-foreground]
  workdir: /var/www/html
  data: /var/www/html
  creates:
    /var/www/html/index.php: &code "<?php // ClusterLab doesn't include or run WordPress's code.\n"
    /var/www/html/wp-admin/index.php: *code
    /var/www/html/wp-config.php: "<?php // ClusterLab doesn't read this file. Use the WORDPRESS_DB_ variables.\n"
    /var/www/html/wp-content/index.php: *code
    /var/www/html/wp-content/plugins/index.php: *code
    /var/www/html/wp-content/themes/index.php: *code
    /var/www/html/wp-includes/version.php: *code
    /var/www/html/wp-login.php: *code
  startup_time: 3s
  ports: 80
  color: "#21759b"
  log: "[core:notice] [pid 1] AH00094: Command line: 'apache2 -D FOREGROUND'"
  request_log: '${client} - - [${time}] "${method} ${path} HTTP/1.1" ${status}'
  calls:
    database:
      # Without any setting, WordPress shows its setup page and calls no database.
      when: {WORDPRESS_*: "*"}
      address: ${env.WORDPRESS_DB_HOST:-mysql}
      protocol: mysql
      login:
        user: ${env.WORDPRESS_DB_USER:-example username}
        password: ${env.WORDPRESS_DB_PASSWORD:-example password}
        database: ${env.WORDPRESS_DB_NAME:-wordpress}
      errors: &mysqli
        unknown_name: "(HY000/2002): php_network_getaddresses: getaddrinfo for ${host} failed: Name or service not known"
        dns_timeout: "(HY000/2002): php_network_getaddresses: getaddrinfo for ${host} failed: Temporary failure in name resolution"
        refused: "(HY000/2002): Connection refused"
        timeout: "(HY000/2002): Connection timed out"
      failure_log: "PHP Warning:  mysqli_real_connect(): ${error}"
  pages:
    /: &blog
      title: WordPress
      needs: [database]
      body: |
        <h2>Your new blog</h2>
        <p>Database: <b>${call.database:-not configured. Set WORDPRESS_DB_HOST to connect one.}</b></p>
    /wp-admin/: *blog
    /*.php: *blog
  error_page:
    title: Error establishing a database connection
    body: <p>WordPress can't log in to its database. The container's log has the reason.</p>
  by_tag:
    # Before 5.7, the entrypoint logs in as root by default, and creates the database itself.
    "[34]*": &before-5-7
      calls:
        database:
          when: {WORDPRESS_*: "*"}
          address: ${env.WORDPRESS_DB_HOST:-mysql}
          protocol: mysql
          login: {user: "${env.WORDPRESS_DB_USER:-root}", password: "${env.WORDPRESS_DB_PASSWORD}"}
          errors: *mysqli
          failure_log: "MySQL Connection Error: ${error}"
    "5.[0-6]*": *before-5-7
    "*fpm*": {command: [php-fpm], ports: 9000, protocol: tcp, log: "NOTICE: ready to handle connections"}
    "*alpine*": {base: alpine, programs: bash}
    "cli*": {kind: tool, base: alpine, command: [wp], log: ""}
