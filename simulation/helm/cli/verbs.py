"""Helm's commands, with their arguments and flags.

A flag is written as `name`, `name=` if it takes a value, or `name?` if its value is optional. `s|name` adds a
shorthand, and `!name` is a real flag that isn't simulated.
"""

from simulation.kernel.records import Record

MANY = 1_000


class Verb(Record):
    """A command's syntax and help."""

    usage: str
    """Its arguments, as the usage line shows them."""
    args: tuple[int, int]
    """The smallest and largest number of arguments."""
    flags: str
    summary: str


GLOBAL_FLAGS = (
    "h|help n|namespace= kube-context= kube-as-user= kube-as-group= debug !kubeconfig= "
    "!burst-limit= !color= !colour= !content-cache= !kube-apiserver= !kube-ca-file= "
    "!kube-insecure-skip-tls-verify !kube-tls-server-name= !kube-token= !qps= !registry-config= "
    "!repository-cache= !repository-config="
)
_VALUES = "f|values= set= set-string= set-json= set-file= set-literal= skip-schema-validation"
_CONNECTION = (
    "!ca-file= !cert-file= !key-file= !insecure-skip-tls-verify !pass-credentials !password= "
    "!username="
)
_SOURCE = f"version= devel repo= !keyring= !plain-http !verify {_CONNECTION}"
_CHANGE = (
    "dry-run? timeout= wait? wait-for-jobs no-hooks force-conflicts !force-replace !force "
    "!server-side?"
)
_RENDER = (
    f"{_VALUES} {_SOURCE} {_CHANGE} create-namespace description= rollback-on-failure atomic "
    "take-ownership skip-crds !l|labels= !dependency-update disable-openapi-validation !enable-dns "
    "!post-renderer= !post-renderer-args= !render-subchart-notes"
)
_NAMING = "g|generate-name replace !name-template="
_REPORT = "o|output= hide-notes !hide-secret"
_SHOW = f"{_SOURCE} !jsonpath="

VERBS = {
    "create": Verb("NAME", (1, 1), "!p|starter=", "Create a chart to start from"),
    "get all": Verb("RELEASE_NAME", (1, 1), "revision= !template=", "Print everything about a release"),
    "get hooks": Verb("RELEASE_NAME", (1, 1), "revision=", "Print a release's hooks"),
    "get manifest": Verb("RELEASE_NAME", (1, 1), "revision=", "Print the manifests that a release applied"),
    "get metadata": Verb("RELEASE_NAME", (1, 1), "revision= o|output=", "Print a release's chart, version and status"),
    "get notes": Verb("RELEASE_NAME", (1, 1), "revision=", "Print a release's notes"),
    "get values": Verb("RELEASE_NAME", (1, 1), "revision= a|all o|output=", "Print the values that a release was given"),
    "history": Verb("RELEASE_NAME", (1, 1), "max= o|output=", "List a release's revisions"),
    "install": Verb("[NAME] [CHART]", (1, MANY), f"{_RENDER} {_NAMING} {_REPORT}", "Install a chart as a new release"),
    "lint": Verb("PATH", (1, MANY), f"{_VALUES} strict quiet with-subcharts kube-version=", "Check a chart for mistakes"),
    "list": Verb(
        "", (0, 0),
        "A|all-namespaces d|date r|reverse q|short f|filter= l|selector= m|max= offset= no-headers o|output= "
        "deployed failed pending superseded uninstalled uninstalling !time-format=",
        "List releases",
    ),
    "pull": Verb(
        "[chart URL | repo/chartname] [...]", (1, MANY), f"{_SOURCE} untar untardir= d|destination= !prov",
        "Copy a chart from a repository",
    ),
    "repo add": Verb(
        "[NAME] [URL]", (2, 2), f"force-update !allow-deprecated-repos !password-stdin !timeout= {_CONNECTION}",
        "Add a repository",
    ),
    "repo list": Verb("", (0, 0), "o|output= no-headers", "List repositories"),
    "repo remove": Verb("[REPO1 [REPO2 ...]]", (1, MANY), "", "Remove repositories"),
    "repo update": Verb("[REPO1 [REPO2 ...]]", (0, MANY), "!timeout=", "Refresh the list of charts"),
    "rollback": Verb(
        "<RELEASE> [REVISION]", (1, MANY), f"{_CHANGE} history-max= cleanup-on-fail",
        "Return a release to an earlier revision",
    ),
    "search repo": Verb(
        "[keyword]", (0, MANY), "devel l|versions version= o|output= r|regexp fail-on-no-result max-col-width=",
        "Search the repositories for a chart",
    ),
    "show all": Verb("[CHART]", (1, 1), _SOURCE, "Print a chart's definition, values and README"),
    "show chart": Verb("[CHART]", (1, 1), _SOURCE, "Print a chart's definition"),
    "show crds": Verb("[CHART]", (1, 1), _SOURCE, "Print a chart's CRDs"),
    "show readme": Verb("[CHART]", (1, 1), _SOURCE, "Print a chart's README"),
    "show values": Verb("[CHART]", (1, 1), _SHOW, "Print a chart's default values"),
    "status": Verb("RELEASE_NAME", (1, 1), "revision= o|output=", "Show a release's status and objects"),
    "template": Verb(
        "[NAME] [CHART]", (1, MANY),
        f"{_RENDER} {_NAMING} s|show-only= a|api-versions= kube-version= include-crds is-upgrade skip-tests "
        "!output-dir= !release-name !validate",
        "Render a chart without installing it",
    ),
    "test": Verb("[RELEASE]", (1, 1), "timeout= filter= logs", "Run a release's tests"),
    "uninstall": Verb(
        "RELEASE_NAME [...]", (1, MANY),
        "dry-run timeout= wait? no-hooks keep-history ignore-not-found description= cascade=",
        "Delete a release and its objects",
    ),
    "upgrade": Verb(
        "[RELEASE] [CHART]", (2, 2),
        f"{_RENDER} {_REPORT} i|install reuse-values reset-values reset-then-reuse-values history-max= cleanup-on-fail",
        "Change a release's chart or values",
    ),
    "version": Verb("", (0, 0), "short !template=", "Print Helm's version"),
}  # fmt: skip

GROUPS = {
    "get": "Print what a release has stored",
    "repo": "Manage chart repositories",
    "search": "Search for charts",
    "show": "Print parts of a chart",
}
"""Commands that only have subcommands."""

ALIASES = {
    "del": "uninstall", "delete": "uninstall", "un": "uninstall", "ls": "list", "hist": "history",
    "fetch": "pull", "inspect": "show", "dep": "dependency", "dependencies": "dependency",
    "repo ls": "repo list", "repo rm": "repo remove", "repo up": "repo update",
}  # fmt: skip

UNSUPPORTED_COMMANDS = (
    "completion", "dependency", "env", "package", "plugin", "push", "registry", "verify",
    "repo index", "search hub",
)  # fmt: skip

OPTIONAL_VALUES = {"dry-run": "unset", "wait": "watcher", "server-side": "true"}
"""The value of each `name?` flag that is given without one."""

INTEGER_FLAGS = ("history-max", "max", "max-col-width", "offset", "revision")
