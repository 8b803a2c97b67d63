"""Programs that act on the simulated world: curl, wget, dig, etcdctl, crictl, systemctl, openssl and others."""
