"""Server-side printing: the table rows that `kubectl get` shows for each kind."""
