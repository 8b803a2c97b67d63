# Two apps that need different versions of Flask. On server-a, a volume stands in for the server's own library
# folder, so both apps find the same version. The terminal's Docker commands go to server-b, which starts empty.
title: Two apps and one library
servers: [{name: server-a}, {name: server-b}]
server: {cpu: "4", memory: 8Gi}
images:
  - name: team.local/blog
    base: alpine
    kind: shell
    size: 20Mi
    files: {/app/requirements.txt: Flask==2, /libraries/Flask: "2"}
    command:
      - sh
      - -c
      - |
        found="Flask==$(cat /libraries/Flask)"
        required=$(cat /app/requirements.txt)
        if [ "$found" != "$required" ]; then echo "error: requires $required, but found $found"; exit 1; fi
        echo "started with $found"
        sleep infinity
  - name: team.local/chat
    extends: team.local/blog
    files: {/app/requirements.txt: Flask==3, /libraries/Flask: "3"}
runs:
  - docker run -d --name blog -v libraries:/libraries team.local/blog
  - docker run -d --name chat -v libraries:/libraries team.local/chat
  - docker -c server-b pull team.local/blog
  - docker -c server-b pull team.local/chat
  - docker context use server-b
