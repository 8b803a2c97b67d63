"""Bounds of machines, each with its reason."""

LOG_LINES_MAX = 1_000
"""Lines of a container's log that can be read; a kubelet turns the file over at 10 MiB."""

NUMBER_CHARACTERS_MAX = 400
"""Digits of one number; the largest float has 309, and reading more takes the square of the time."""

QUANTITY_MAX = 2**63 - 1
"""resource.Quantity holds 64 bits: what is written larger is capped there, not refused."""

CONTAINERS_MAX = 120
"""Containers on one server: each is a tile of the picture and a line of `docker ps`."""

VIRTUAL_MAX = 40
"""Virtual machines of a lab: a server of 8 GiB holds six."""

LOG_LINES_KEPT_MAX = 200
"""Lines of a container's log; they lie in every checkpoint."""

IMAGES_REMEMBERED_MAX = 500
"""Names of images that are taken apart once: thousands of containers are made of a few."""

IMAGES_MAX = 200
"""Images on one server: who builds again and again leaves one without a name each time."""

CACHE_STEPS_MAX = 500
"""Steps of builds that are remembered."""

FOLDER_FILES_MAX = 40
"""Files of the folder in which the terminal stands: a program, not a project."""

ENVIRONMENT_CHARACTERS_MAX = 128 * 1024
"""What variable references may expand to in one container or Dockerfile. Linux doesn't start a
program with a single variable or argument that is longer."""

FILE_BYTES_MAX = 64 * 1024
"""One file of it: a source that somebody reads."""

PUSHED_MAX = 200
"""Names under which images of a lab lie in registries."""

ANSWER_CHARACTERS_MAX = 2_000
"""What a program of one's own sends to whoever asks: a page of a tutorial."""

MODULUS_BITS_MAX = 16_384
"""Of an RSA key whose signatures are looked at: OpenSSL's own OPENSSL_RSA_MAX_MODULUS_BITS."""

NGINX_DEPTH_MAX = 8
"""Blocks within blocks of nginx's settings: `http`, `server`, `location` and what stands in them."""
