"""The API server.

Every read and write goes through this package, so controllers, kubectl, the inspector and lessons all meet
the same rules. `server` carries requests, with their latency, and `watches` delivers changes to clients.
`reads` and `rest` serve reads, and `printing` renders the tables. `registry` applies writes, using `rbac`,
`schema`, `defaults`, `validation`, `patches` and `admission`. `serialization` converts objects to and from
JSON.
"""
