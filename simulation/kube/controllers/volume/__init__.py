"""Volume controllers: binding, provisioning, ephemeral claims and deletion protection."""
