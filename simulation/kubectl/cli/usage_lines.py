"""Usage lines of kubectl's commands: the arguments that follow each command's name."""

USAGE = """
annotate: [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version]
apply: (-f FILENAME | -k DIRECTORY)
attach: (POD | TYPE/NAME) -c CONTAINER
auth can-i: VERB [TYPE | TYPE/NAME | NONRESOURCEURL]
autoscale: (-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY]
certificate approve: (-f FILENAME | NAME)
certificate deny: (-f FILENAME | NAME)
completion: SHELL
config delete-cluster: NAME
config delete-context: NAME
config delete-user: NAME
config get-contexts: [(-o|--output=)name)]
config rename-context: CONTEXT_NAME NEW_NAME
config set-cluster: NAME [--server=server] [--certificate-authority=path/to/certificate/authority] [--insecure-skip-tls-verify=true] [--tls-server-name=example.com]
config set-context: [NAME | --current] [--cluster=cluster_nickname] [--user=user_nickname] [--namespace=namespace]
config set-credentials: NAME [--client-certificate=path/to/certfile] [--client-key=path/to/keyfile] [--token=bearer_token] [--username=basic_user] [--password=basic_password]
config set: PROPERTY_NAME PROPERTY_VALUE
config unset: PROPERTY_NAME
config use-context: CONTEXT_NAME
cordon: NODE
cp: <file-spec-src> <file-spec-dest>
create clusterrole: NAME --verb=verb --resource=resource.group [--resource-name=resourcename] [--dry-run=server|client|none]
create clusterrolebinding: NAME --clusterrole=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none]
create configmap: NAME [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none]
create cronjob: NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...] [flags]
create deployment: NAME --image=image -- [COMMAND] [args...]
create ingress: NAME --rule=host/path=service:port[,tls[=secret]]
create job: NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...]
create namespace: NAME [--dry-run=server|client|none]
create poddisruptionbudget: NAME --selector=SELECTOR --min-available=N [--dry-run=server|client|none]
create priorityclass: NAME --value=VALUE --global-default=BOOL [--dry-run=server|client|none]
create quota: NAME [--hard=key1=value1,key2=value2] [--scopes=Scope1,Scope2] [--dry-run=server|client|none]
create role: NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename] [--dry-run=server|client|none]
create rolebinding: NAME --clusterrole=NAME|--role=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none]
create secret docker-registry: NAME --docker-username=user --docker-password=password --docker-email=email [--docker-server=string] [--from-file=[key=]source] [--dry-run=server|client|none]
create secret generic: NAME [--type=string] [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none]
create secret tls: NAME --cert=path/to/cert/file --key=path/to/key/file [--dry-run=server|client|none]
create secret: (docker-registry | generic | tls)
create service clusterip: NAME [--tcp=<port>:<targetPort>] [--dry-run=server|client|none]
create service externalname: NAME --external-name external.name [--dry-run=server|client|none]
create service loadbalancer: NAME [--tcp=port:targetPort] [--dry-run=server|client|none]
create service nodeport: NAME [--tcp=port:targetPort] [--dry-run=server|client|none]
create serviceaccount: NAME [--dry-run=server|client|none]
create token: SERVICE_ACCOUNT_NAME
create: -f FILENAME
debug: (POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ]
delete: ([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)])
describe: (-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME)
diff: -f FILENAME
drain: NODE
edit: (RESOURCE/NAME | -f FILENAME)
events: [(-o|--output=)FORM] [--for TYPE/NAME] [--watch] [--types=Normal,Warning]
exec: (POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...]
explain: TYPE [--recursive=FALSE|TRUE] [--api-version=api-version-group] [-o|--output=plaintext|plaintext-openapiv2]
expose: (-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP|SCTP] [--target-port=number-or-name] [--name=name] [--external-ip=external-ip-of-service] [--type=type]
get: [(-o|--output=)FORM] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags]
kustomize: DIR [flags]
label: [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version]
logs: [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]
patch: (-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE]
port-forward: TYPE/NAME [options] [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]
proxy: [--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix]
replace: -f FILENAME
rollout history: (TYPE NAME | TYPE/NAME) [flags]
rollout pause: RESOURCE
rollout restart: RESOURCE
rollout resume: RESOURCE
rollout status: (TYPE NAME | TYPE/NAME) [flags]
rollout undo: (TYPE NAME | TYPE/NAME) [flags]
rollout: SUBCOMMAND
run: NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...]
scale: [--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME)
set env: RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N
set image: (-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... CONTAINER_NAME_N=CONTAINER_IMAGE_N
set resources: (-f FILENAME | TYPE NAME) ([--limits=LIMITS & --requests=REQUESTS]
set selector: (-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version]
set serviceaccount: (-f FILENAME | TYPE NAME) SERVICE_ACCOUNT
set subject: (-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none]
set: SUBCOMMAND
taint: NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ... KEY_N=VAL_N:TAINT_EFFECT_N
top node: [NAME | -l label]
top pod: [NAME | -l label]
uncordon: NODE
wait: ([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]]
"""


def usage_arguments(verb: str) -> str:
    """Return the arguments in a command's usage line, `[flags]` by default."""
    start = f"{verb}: "
    lines = (line for line in USAGE.splitlines() if line.startswith(start))
    return next((line.removeprefix(start) for line in lines), "[flags]")
