# Every accepted difference between a lab and real Kubernetes. Each section maps a case's ID to the reason.
# A difference that isn't listed fails the tests, and so does a listed one that has gone.

commands: {}

controllers: {}
