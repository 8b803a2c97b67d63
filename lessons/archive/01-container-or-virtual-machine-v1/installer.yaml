# A stand-in for a package manager. It changes the library folder that server-a's apps share.
files:
  install-flask.sh: |
    docker -c server-a run --rm -v libraries:/libraries team.local/blog sh -c "echo $1 > /libraries/Flask"
    docker -c server-a restart -t 0 blog chat > /dev/null
    echo "Installed Flask $1, and restarted blog and chat."
