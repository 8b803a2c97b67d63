"""Tables of kubectl's verbs and the flags that each accepts."""

GLOBAL_FLAGS = (
    "namespace:n= server:s= context= cluster= user= kubeconfig= request-timeout= v:v= help:h as= "
    "as-group=* as-uid= as-user-extra=* token= insecure-skip-tls-verify warnings-as-errors match-server-version "
    "certificate-authority= client-certificate= client-key= tls-server-name= cache-dir= profile= profile-output= "
    "disable-compression log-flush-frequency= vmodule= username= password= kuberc="
)
GET_PRINT_FLAGS = "output:o= show-labels sort-by= no-headers template= show-managed-fields show-kind label-columns:L=* allow-missing-template-keys=?"
FILENAME_FLAGS = "filename:f=* recursive:R kustomize:k="
DRY_RUN_FLAGS = "dry-run= field-manager="
VALIDATE_FLAG = "validate="
PRINT_FLAGS = "output:o= template= show-managed-fields allow-missing-template-keys=?"
SELECTOR_FLAGS = "selector:l= all-namespaces:A all field-selector="
LABEL_FLAGS = f"{SELECTOR_FLAGS} {FILENAME_FLAGS} {DRY_RUN_FLAGS} {PRINT_FLAGS} overwrite=? resource-version= record local list"
GENERATOR_FLAGS = f"{DRY_RUN_FLAGS} {PRINT_FLAGS} save-config"
CREATE_FLAGS = f"{GENERATOR_FLAGS} {VALIDATE_FLAG}"
RUN_FLAGS = (
    "image= port= labels:l= env=* command restart= expose annotations=* rm quiet:q stdin:i tty:t"
)
SET_FLAGS = f"{FILENAME_FLAGS} {DRY_RUN_FLAGS} {PRINT_FLAGS} selector:l= all local"

VERBS: dict[str, str] = {
    "annotate": LABEL_FLAGS,
    "api-resources": "namespaced=? api-group= verbs=* no-headers output:o= sort-by= cached categories=*",
    "api-versions": "",
    "apply": f"{FILENAME_FLAGS} {DRY_RUN_FLAGS} {PRINT_FLAGS} {VALIDATE_FLAG} openapi-patch=? subresource= selector:l= prune force server-side wait=? force-conflicts all timeout= cascade= overwrite=? grace-period= prune-allowlist=* applyset= create-annotation record",
    "attach": "detach-keys= container:c= stdin:i tty:t quiet:q pod-running-timeout=",
    "auth": "",
    "auth can-i": "all-namespaces:A list quiet:q subresource= no-headers",
    "auth reconcile": f"{FILENAME_FLAGS} {PRINT_FLAGS} dry-run= remove-extra-permissions remove-extra-subjects",
    "auth whoami": PRINT_FLAGS,
    "autoscale": f"{GENERATOR_FLAGS} {FILENAME_FLAGS} min= max= cpu-percent= cpu= memory= name= record",
    "cluster-info": "",
    "cluster-info dump": f"all-namespaces:A namespaces=* output-directory= {PRINT_FLAGS} pod-running-timeout=",
    "completion": "",
    "config": "",
    "config current-context": "",
    "config get-clusters": "",
    "config get-contexts": "no-headers output:o=",
    "config get-users": "",
    "config delete-cluster": "",
    "config delete-context": "",
    "config delete-user": "",
    "config rename-context": "",
    "config set": "set-raw-bytes",
    "config set-cluster": "server= certificate-authority= embed-certs insecure-skip-tls-verify proxy-url= tls-server-name=",
    "config set-context": "current cluster= user= namespace=",
    "config set-credentials": "client-certificate= client-key= embed-certs password= token= username= auth-provider= auth-provider-arg=* exec-api-version= exec-arg=* exec-command= exec-env=* exec-interactive-mode= exec-provide-cluster-info",
    "config unset": "",
    "config use-context": "",
    "config view": f"minify raw flatten {PRINT_FLAGS} merge=?",
    "certificate": "",
    "certificate approve": f"{FILENAME_FLAGS} force {PRINT_FLAGS}",
    "certificate deny": f"{FILENAME_FLAGS} force {PRINT_FLAGS}",
    "cordon": "dry-run= selector:l=",
    "cp": "container:c= no-preserve retries=",
    "create": f"{FILENAME_FLAGS} {CREATE_FLAGS} edit raw= windows-line-endings selector:l= record",
    "create clusterrole": f"{CREATE_FLAGS} verb=* resource=* resource-name=* non-resource-url=* aggregation-rule=*",
    "create clusterrolebinding": f"{CREATE_FLAGS} clusterrole= user=* group=* serviceaccount=*",
    "create configmap": f"{CREATE_FLAGS} from-literal=* from-file=* from-env-file=* append-hash",
    "create cronjob": f"{CREATE_FLAGS} image= schedule= restart=",
    "create deployment": f"{CREATE_FLAGS} image=* port= replicas:r=",
    "create ingress": f"{CREATE_FLAGS} rule=* class= default-backend= annotation=*",
    "create job": f"{CREATE_FLAGS} image= from=",
    "create namespace": CREATE_FLAGS,
    "create poddisruptionbudget": f"{CREATE_FLAGS} min-available= max-unavailable= selector=",
    "create priorityclass": f"{CREATE_FLAGS} value= global-default description= preemption-policy=",
    "create quota": f"{CREATE_FLAGS} hard= scopes=",
    "create role": f"{CREATE_FLAGS} verb=* resource=* resource-name=*",
    "create rolebinding": f"{CREATE_FLAGS} role= clusterrole= user=* group=* serviceaccount=*",
    "create secret": f"{CREATE_FLAGS} from-literal=* from-file=* from-env-file=* type= append-hash docker-server= docker-username= docker-password= docker-email= cert= key=",
    "create service": f"{CREATE_FLAGS} tcp=* node-port= clusterip= external-name=",
    "create serviceaccount": CREATE_FLAGS,
    "create token": f"{PRINT_FLAGS} audience=* duration= bound-object-kind= bound-object-name= bound-object-uid=",
    "debug": "filename:f=* arguments-only custom= image-pull-policy= keep-annotations keep-init-containers=? keep-labels keep-liveness keep-readiness keep-startup set-image=* image= copy-to= container:c= stdin:i tty:t target= profile= attach quiet:q share-processes replace same-node env=*",
    "delete": f"{SELECTOR_FLAGS} {FILENAME_FLAGS} now force grace-period= wait=? timeout= ignore-not-found cascade= output:o= dry-run= interactive:i raw=",
    "describe": "selector:l= all-namespaces:A show-events=? filename:f=* chunk-size= recursive:R kustomize:k=",
    "diff": f"{FILENAME_FLAGS} selector:l= server-side field-manager= force-conflicts prune concurrency= show-managed-fields prune-allowlist=* show-secrets",
    "drain": "ignore-daemonsets delete-emptydir-data force grace-period= timeout= "
    "selector:l= disable-eviction pod-selector= skip-wait-for-delete-timeout= dry-run= chunk-size=",
    "edit": f"{FILENAME_FLAGS} {PRINT_FLAGS} field-manager= save-config subresource= record validate= output-patch windows-line-endings",
    "events": f"all-namespaces:A for= types=* watch:w no-headers {PRINT_FLAGS} chunk-size=",
    "exec": "container:c= stdin:i tty:t quiet:q filename:f=* pod-running-timeout=",
    "explain": "recursive:R api-version= output:o=",
    "expose": f"{GENERATOR_FLAGS} {FILENAME_FLAGS} name= port= target-port= protocol= type= selector= cluster-ip= labels:l= external-ip= load-balancer-ip= session-affinity= overrides= override-type= record",
    "get": f"{GET_PRINT_FLAGS} selector:l= all-namespaces:A field-selector= {FILENAME_FLAGS} watch:w watch-only ignore-not-found chunk-size= "
    "output-watch-events raw= subresource= server-print=?",
    "kustomize": "output:o= enable-helm load-restrictor= as-current-user enable-alpha-plugins env:e=* helm-api-versions=* helm-command= helm-debug helm-kube-version= mount=* network network-name=",
    "label": LABEL_FLAGS,
    "logs": "follow:f previous:p container:c= tail= since= timestamps selector:l= all-containers prefix limit-bytes= since-time= max-log-requests= pod-running-timeout= all-pods ignore-errors insecure-skip-tls-verify-backend",
    "options": "",
    "patch": f"{FILENAME_FLAGS} patch:p= type= patch-file= subresource= {DRY_RUN_FLAGS} {PRINT_FLAGS} local record",
    "plugin": "",
    "plugin list": "name-only",
    "port-forward": "address=* pod-running-timeout=",
    "proxy": "port:p= address= api-prefix= www:w= accept-hosts= accept-paths= append-server-path disable-filter keepalive= reject-methods= reject-paths= unix-socket:u= www-prefix:P=",
    "replace": f"{FILENAME_FLAGS} force {DRY_RUN_FLAGS} {PRINT_FLAGS} {VALIDATE_FLAG} grace-period= timeout= wait cascade= save-config subresource= raw=",
    "rollout": "",
    "rollout history": f"{FILENAME_FLAGS} revision= selector:l= {PRINT_FLAGS}",
    "rollout pause": f"{FILENAME_FLAGS} selector:l= field-manager= {PRINT_FLAGS}",
    "rollout restart": f"{FILENAME_FLAGS} selector:l= field-manager= {PRINT_FLAGS}",
    "rollout resume": f"{FILENAME_FLAGS} selector:l= field-manager= {PRINT_FLAGS}",
    "rollout status": f"{FILENAME_FLAGS} watch:w=? timeout= revision= selector:l=",
    "rollout undo": f"{FILENAME_FLAGS} to-revision= dry-run= selector:l= {PRINT_FLAGS}",
    "run": f"{GENERATOR_FLAGS} {RUN_FLAGS} detach-keys= {FILENAME_FLAGS} overrides= attach leave-stdin-open image-pull-policy= override-type= pod-running-timeout= privileged grace-period= force timeout= wait cascade= record",
    "scale": f"{FILENAME_FLAGS} replicas= current-replicas= selector:l= all timeout= {PRINT_FLAGS} dry-run= record resource-version=",
    "set": "",
    "set env": f"{SET_FLAGS} containers:c= env:e=* from= keys=* prefix= list resolve overwrite=?",
    "set image": f"{SET_FLAGS} record",
    "set resources": f"{SET_FLAGS} containers:c= limits= requests= record",
    "set selector": f"{SET_FLAGS} resource-version= record",
    "set serviceaccount": f"{SET_FLAGS} record",
    "set subject": f"{SET_FLAGS} user=* group=* serviceaccount=*",
    "taint": f"{DRY_RUN_FLAGS} {PRINT_FLAGS} {VALIDATE_FLAG} selector:l= all overwrite",
    "top": "",
    "top node": "selector:l= no-headers sort-by= show-capacity show-swap use-protocol-buffers",
    "top pod": "selector:l= all-namespaces:A containers no-headers sort-by= sum field-selector= show-swap use-protocol-buffers",
    "uncordon": "dry-run= selector:l=",
    "version": "client output:o=",
    "wait": f"{SELECTOR_FLAGS} filename:f=* recursive:R for=* timeout= {PRINT_FLAGS} local",
}
"""The flags of each verb. "name:short" is a boolean, "=" takes a value, "=*" can be repeated, and "=?"
is a boolean that can be set to false. If any other flag is repeated, its last value counts."""

GROUPS = (
    "auth",
    "certificate",
    "cluster-info",
    "config",
    "create",
    "plugin",
    "rollout",
    "set",
    "top",
)
"""Commands that have subcommands. `create` also runs on its own, with -f."""

ALIASES = {
    "top nodes": "top node",
    "top no": "top node",
    "top pods": "top pod",
    "top po": "top pod",
    "create deploy": "create deployment",
    "create dep": "create deployment",
    "create cm": "create configmap",
    "create ns": "create namespace",
    "create svc": "create service",
    "create ing": "create ingress",
    "create cj": "create cronjob",
    "create sa": "create serviceaccount",
    "create pdb": "create poddisruptionbudget",
    "create pc": "create priorityclass",
    "create resourcequota": "create quota",
    "set sa": "set serviceaccount",
    "config use": "config use-context",
}

APPLY, EDIT = "kubectl apply -f FILE", "kubectl edit"
UNSUPPORTED_COMMANDS = {
    "alpha": "",
}
"""Real kubectl commands that aren't simulated, each with its closest alternative."""
