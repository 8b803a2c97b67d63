empty: true
images:
  - name: ghcr.io/shop/{app}
    base: alpine
    programs: curl
    ports: 8080
    creates:
      /data/today.txt: "42 {app} so far\n"
    pages:
      /: {body: "{app} is running\n"}
  - name: ghcr.io/shop/backup
    base: alpine
    programs: curl
    ports: 9100
    pages:
      /: {body: "backup is watching {folder}\n"}
  - name: ghcr.io/shop/tickets
    base: alpine
    ports: 9000
    pages:
      /: {body: "ticket number ${requests}\n"}
