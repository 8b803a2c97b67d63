version: 2
updates:
  - package-ecosystem: uv
    directories: [/, /tests/lms]
    schedule: {interval: weekly}
    groups:
      python: {patterns: ["*"], update-types: [minor, patch]}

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
      # Every package needs a wheel for a Python series first.
      - dependency-name: python
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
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
