# Dependabot doesn't use the options of `make lock`, so run that on a Python update before you merge it.
version: 2
updates:
  - package-ecosystem: pip
    directories: [/, /tests/lms]
    schedule: {interval: weekly}
    groups:
      python: {patterns: ["*"], update-types: [minor, patch]}
    ignore:
      # Stay on the long-term support series.
      - dependency-name: django
        update-types: ["version-update:semver-major", "version-update:semver-minor"]

  - package-ecosystem: npm
    directories: [/, /tools/eslint]
    schedule: {interval: weekly}
    groups:
      npm: {patterns: ["*"], update-types: [minor, patch]}

  - package-ecosystem: docker
    directories: [/, /deploy/kubernetes]
    schedule: {interval: weekly}
    ignore:
      # Operators build this image themselves.
      - dependency-name: clusterlab
      # A new major version can't open an existing site's data directory.
      - dependency-name: postgres
        update-types: ["version-update:semver-major"]

  - package-ecosystem: docker-compose
    directories: [/]
    schedule: {interval: weekly}
    ignore:
      - dependency-name: postgres
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directories: [/]
    schedule: {interval: weekly}
