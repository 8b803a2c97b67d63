"""The commands and flags of Docker 28.2.2, described in ClusterLab's own words.

A command starts with `=` and its usage, followed by a line of description. Each flag that works has its
own line. Flags after `~` are accepted and ignored, and flags after `!` are rejected as not simulated.
"""

_RUN_FLAGS = """\
  -d, --detach            Run in the background
~ --detach-keys string, --sig-proxy
"""
_CONTAINER_FLAGS = """\
  -i, --interactive       Keep stdin open
  -t, --tty               Allocate a TTY
  --name string           The container's name (random by default)
  --rm                    Remove the container when it exits
  -p, --publish list      Forward a server port to a container port: 8080:80
  -e, --env list          Set an environment variable: NAME=value
  --env-file list         Read environment variables from a file
  -v, --volume list       Mount a volume: data:/var/lib/data
  -m, --memory bytes      Memory limit, such as 256m. Exceeding it kills the container
  --cpus decimal          CPU limit, such as 0.5
  --restart string        Restart policy: no, on-failure[:N], always or unless-stopped
  --pull string           When to pull the image: missing, always or never
  --entrypoint string     Override the image's entrypoint
  -w, --workdir string    The working directory in the container
  -u, --user string       The user to run as. File permissions aren't checked
  -h, --hostname string   The container's hostname
  -l, --label list        Add a label: key=value
  --network network       The network to join: bridge, none or one that you created
  --network-alias list    Another DNS name for the container on that network
  --ip string             The container's IP address on that network
  --add-host list         Add a line to /etc/hosts: NAME:ADDRESS
  --link list             Add another container to /etc/hosts: CONTAINER:ALIAS
  -a, --attach list       The streams to attach to: stdin, stdout or stderr
  -q, --quiet             Hide the pull progress
~ --annotation map, --blkio-weight uint16, --blkio-weight-device list, --cap-add list
~ --cap-drop list, --cgroup-parent string, --cgroupns string, --cidfile string, --cpu-count int, --cpu-percent int
~ --cpu-rt-period int, --cpu-rt-runtime int, -c, --cpu-shares int, --cpuset-mems string, --device list
~ --device-cgroup-rule list, --device-read-bps list, --device-read-iops list, --device-write-bps list
~ --device-write-iops list, --disable-content-trust, --dns list, --dns-option list, --dns-search list
~ --domainname string, --expose list, --gpus gpu-request, --group-add list, --health-interval duration
~ --health-retries int, --health-start-interval duration, --health-start-period duration
~ --health-timeout duration, --init, --io-maxbandwidth bytes, --io-maxiops uint, --ip6 string
~ --ipc string, --isolation string, --kernel-memory bytes, --link-local-ip list, --log-driver string
~ --log-opt list, --mac-address string, --memory-reservation bytes, --memory-swap bytes, --memory-swappiness int
~ --no-healthcheck, --oom-score-adj int, --pid string, --pids-limit int, --platform string
~ --privileged, --runtime string, --security-opt list, --shm-size bytes, --stop-signal string, --stop-timeout int
~ --storage-opt list, --sysctl map, --tmpfs list, --ulimit ulimit, --use-api-socket
~ --userns string, --uts string, --volume-driver string
! --cpu-period int, --cpu-quota int, --cpuset-cpus string, --health-cmd string
! --label-file list, --mount mount, --oom-kill-disable, -P, --publish-all, --read-only, --volumes-from list
"""

COMMANDS = f"""\
= attach [OPTIONS] CONTAINER
Attach your terminal to a running container
~ --detach-keys string, --no-stdin, --sig-proxy

= build [OPTIONS] PATH | URL | -
Build an image from a Dockerfile
  -t, --tag stringArray   The image's name and tag: shop:2
  -f, --file string       The path to the Dockerfile
  --no-cache              Run every step, even if it is cached
  --pull                  Check the registry for a newer base image
  --build-arg stringArray  Set an ARG in the Dockerfile: VERSION=2
  --label stringArray     Add a label to the image: key=value
  -q, --quiet             Only print the image ID
  --network string        The network for RUN steps
  --target string         The build stage to stop at
~ --add-host strings, --allow stringArray, --annotation stringArray, --attest stringArray
~ --builder string, --cache-from stringArray, --cache-to stringArray, --cgroup-parent string, -D, --debug, --load
~ --platform stringArray, --policy stringArray, --progress string, --provenance string, --push, --sbom string
~ --secret stringArray, --shm-size bytes, --ssh stringArray, --ulimit ulimit
! --build-context stringArray, --call string, --check, --iidfile string, --metadata-file string
! --no-cache-filter stringArray, -o, --output stringArray

= container inspect [OPTIONS] CONTAINER [CONTAINER...]
Show a container's details as JSON
  -f, --format string   Format the output with a Go template: {{{{.State.Status}}}}
  -s, --size            Include disk usage

= container prune [OPTIONS]
Remove all stopped containers
  -f, --force   Don't ask for confirmation
! --filter filter

= context ls [OPTIONS]
List the servers that docker can connect to
  -q, --quiet   Only print names
! --format string

= context show
Show the current server

= context use CONTEXT
Switch to another server

= create [OPTIONS] IMAGE [COMMAND] [ARG...]
Create a container without starting it
{_CONTAINER_FLAGS}
= diff CONTAINER
List the files that a container has added (A), changed (C) or deleted (D)

= exec [OPTIONS] CONTAINER COMMAND [ARG...]
Run a command in a running container
  -i, --interactive      Keep stdin open
  -t, --tty              Allocate a TTY
  -d, --detach           Run in the background
  -e, --env list         Set an environment variable: NAME=value
  --env-file list        Read environment variables from a file
  -w, --workdir string   The working directory in the container
  -u, --user string      The user to run as. File permissions aren't checked
~ --detach-keys string, --privileged

= history [OPTIONS] IMAGE
List an image's layers, newest first
  --no-trunc        Don't truncate the output
  -H, --human       Print human-readable sizes and dates (default true)
  -q, --quiet       Only print IDs
  --format string   Format the output with a Go template
~ --platform string

= image inspect [OPTIONS] IMAGE [IMAGE...]
Show an image's details as JSON
  -f, --format string   Format the output with a Go template: {{{{.Architecture}}}}
~ --platform string

= image prune [OPTIONS]
Remove untagged images
  -a, --all     Remove all unused images
  -f, --force   Don't ask for confirmation
! --filter filter

= images [OPTIONS] [REPOSITORY[:TAG]]
List the images on this server
  -a, --all             Include intermediate images
  --digests             Show digests
  -f, --filter filter   Filter the list: dangling=true, reference=shop*
  --format string       Format the output with a Go template
  --no-trunc            Don't truncate IDs
  -q, --quiet           Only print IDs
! --tree

= info [OPTIONS]
Show information about this server
! -f, --format string

= inspect [OPTIONS] NAME|ID [NAME|ID...]
Show the details of a container, image or network as JSON
  -f, --format string   Format the output with a Go template: {{{{.State.Status}}}}
  -s, --size            Include a container's disk usage
  --type string         The type of object, if the name is ambiguous

= kill [OPTIONS] CONTAINER [CONTAINER...]
Kill a container immediately
  -s, --signal string   The signal to send instead of KILL

= login [OPTIONS] [SERVER]
Log in to a registry
~ -p, --password string, --password-stdin, -u, --username string

= logout [SERVER]
Log out of a registry

= logs [OPTIONS] CONTAINER
Show a container's logs
  -f, --follow        Keep streaming new log lines
  -n, --tail string   The number of recent lines to show
  -t, --timestamps    Show timestamps
~ --details
! --since string, --until string

= network connect [OPTIONS] NETWORK CONTAINER
Connect a container to a network
  --alias strings   Another DNS name for the container on this network
  --ip string       The container's IP address on this network
~ --driver-opt strings, --gw-priority int, --ip6 string, --link-local-ip strings
! --link list

= network create [OPTIONS] NETWORK
Create a network on which containers can find each other by name
  -d, --driver string   The network driver (default "bridge")
  --subnet strings      The network's address range: 10.10.0.0/24
  --internal            Block traffic to and from the outside
  --label list          Add a label: key=value
~ --attachable, --ipam-driver string, --ipam-opt map, --ipv4, --scope string
! --aux-address map, --config-from string, --config-only, --gateway strings, --ingress, --ip-range strings
! --ipv6, -o, --opt map

= network disconnect [OPTIONS] NETWORK CONTAINER
Disconnect a container from a network
~ -f, --force

= network inspect [OPTIONS] NETWORK [NETWORK...]
Show a network's details and its containers as JSON
  -f, --format string   Format the output with a Go template: {{{{json .Containers}}}}
~ -v, --verbose

= network ls [OPTIONS]
List the networks on this server
  --format string   Format the output with a Go template
  --no-trunc        Don't truncate IDs
  -q, --quiet       Only print IDs
! -f, --filter filter

= network prune [OPTIONS]
Remove all unused networks
  -f, --force   Don't ask for confirmation
! --filter filter

= network rm NETWORK [NETWORK...]
Remove networks that no running container uses
  -f, --force   Ignore networks that don't exist

= pause CONTAINER [CONTAINER...]
Pause all processes in a container

= port CONTAINER [PRIVATE_PORT[/PROTO]]
List a container's port mappings

= ps [OPTIONS]
List running containers
  -a, --all             Include stopped containers
  -f, --filter filter   Filter the list: status=exited, name=web
  --format string       Format the output with a Go template
  -n, --last int        Show the N newest containers, running or not
  -l, --latest          Show the newest container
  --no-trunc            Don't truncate IDs and commands
  -q, --quiet           Only print IDs
  -s, --size            Show disk usage

= pull [OPTIONS] NAME[:TAG|@DIGEST]
Download an image from a registry
  -q, --quiet   Hide the progress output
~ --disable-content-trust, --platform string
! -a, --all-tags

= push [OPTIONS] NAME[:TAG]
Upload an image to a registry so that other servers can pull it
  -q, --quiet   Hide the progress output
~ --disable-content-trust, --platform string
! -a, --all-tags

= rename CONTAINER NEW_NAME
Rename a container

= restart [OPTIONS] CONTAINER [CONTAINER...]
Stop a container and start it again
  -t, --timeout int     Seconds to wait before killing the container
  -s, --signal string   The signal to send instead of TERM

= rm [OPTIONS] CONTAINER [CONTAINER...]
Remove stopped containers and the files that they wrote
  -f, --force     Kill and remove a running container
  -v, --volumes   Also remove the container's anonymous volumes
! -l, --link

= rmi [OPTIONS] IMAGE [IMAGE...]
Remove images
  -f, --force   Remove an image even if it has several tags or a stopped container uses it
~ --no-prune, --platform strings

= run [OPTIONS] IMAGE [COMMAND] [ARG...]
Create and start a container from an image
{_RUN_FLAGS}{_CONTAINER_FLAGS}
= start [OPTIONS] CONTAINER [CONTAINER...]
Start stopped containers
  -a, --attach        Show the container's output
  -i, --interactive   Keep stdin open
~ --checkpoint-dir string, --detach-keys string
! --checkpoint string

= stats [OPTIONS] [CONTAINER...]
Show the live CPU and memory usage of containers
  -a, --all     Include stopped containers
  --no-stream   Print the usage once and exit
  --no-trunc    Don't truncate IDs
! --format string

= stop [OPTIONS] CONTAINER [CONTAINER...]
Stop containers gracefully, and kill them after a timeout
  -t, --timeout int     Seconds to wait before killing a container (default 10)
  -s, --signal string   The signal to send instead of TERM

= system df [OPTIONS]
Show Docker's disk usage and how much can be reclaimed
! --format string, -v, --verbose

= system prune [OPTIONS]
Remove stopped containers, unused networks and untagged images
  -a, --all     Remove all unused images
  --volumes     Also remove anonymous volumes
  -f, --force   Don't ask for confirmation
! --filter filter

= tag SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]
Add a tag to an image

= top CONTAINER [ps OPTIONS]
List the processes in a container

= unpause CONTAINER [CONTAINER...]
Resume a paused container

= version [OPTIONS]
Show the client and server versions
! -f, --format string

= volume create [OPTIONS] [VOLUME]
Create a volume for data that outlives containers
  --label list   Add a label: key=value
~ --availability string, -d, --driver string, --group string, --limit-bytes bytes, -o, --opt map
~ --required-bytes bytes, --scope string, --secret map, --sharing string, --topology-preferred list
~ --topology-required list, --type string

= volume ls [OPTIONS]
List the volumes on this server
  -q, --quiet   Only print names
~ --cluster
! -f, --filter filter, --format string

= volume rm [OPTIONS] VOLUME [VOLUME...]
Remove volumes that no container uses
  -f, --force   Ignore volumes that don't exist

= wait CONTAINER [CONTAINER...]
Wait for containers to exit, then print their exit codes
"""

GROUPS: dict[str, tuple[str, str]] = {
    "": (
        "Build images and run containers",
        "attach bake build buildx commit config container context cp create diff events exec export history "
        "image images import info inspect kill load login logout logs manifest network node pause plugin port ps pull "
        "push rename restart rm rmi run save search secret service stack start stats stop swarm system tag top trust "
        "unpause update version volume wait",
    ),
    "buildx": (
        "Build images with extended features",
        "bake build create dap dial-stdio du history imagetools inspect ls policy prune rm stop use version",
    ),
    "container": (
        "Manage containers",
        "attach commit cp create diff exec export inspect kill logs ls pause port prune rename restart rm run start "
        "stats stop top unpause update wait",
    ),
    "context": (
        "Choose which server docker connects to",
        "create export import inspect ls rm show update use",
    ),
    "image": (
        "Manage images",
        "build history import inspect load ls prune pull push rm save tag",
    ),
    "network": (
        "Manage networks",
        "connect create disconnect inspect ls prune rm",
    ),
    "system": ("Manage Docker and its disk usage", "df events info prune"),
    "volume": ("Manage volumes", "create inspect ls prune rm update"),
}
"""Each command group's description, and all of its commands in real Docker."""
