"""Executables in common base images: either BusyBox alone, which has no `bash`, or a minimal Debian."""

import re

from simulation.containers.images.availability import MISSING_WORDS

FOLDERS = ("", "/bin", "/sbin", "/usr/bin", "/usr/sbin")
"""Where such programs lie; anywhere else may be what somebody has mounted."""

_OF_BUSYBOX = """
    [ [[ acpid adduser addgroup adjtimex ar arch arp arping ash awk base32 base64 basename bc beep
    blkdiscard blkid blockdev bootchartd brctl bunzip2 busybox bzcat bzip2 cal cat chat chattr chgrp chmod
    chown chpasswd chpst chroot chrt chvt cksum clear cmp comm conspy cp cpio crc32 crond crontab cryptpw
    cttyhack cut date dc dd deallocvt delgroup deluser depmod devmem df dhcprelay diff dirname dmesg dnsd
    dnsdomainname dos2unix dpkg dpkg-deb du dumpkmap dumpleases echo ed egrep eject env envdir envuidgid
    ether-wake expand expr factor fakeidentd fallocate false fatattr fbset fbsplash fdflush fdformat fdisk
    fgconsole fgrep find findfs flock fold free freeramdisk fsck fsck.minix fsfreeze fstrim fsync ftpd
    ftpget ftpput fuser getconf getopt getty grep groups gunzip gzip halt hd hdparm head hexdump hexedit
    hostid hostname httpd hush hwclock i2cdetect i2cdump i2cget i2cset i2ctransfer id ifconfig ifdown
    ifenslave ifplugd ifup inetd init insmod install ionice iostat ip ipaddr ipcalc ipcrm ipcs iplink
    ipneigh iproute iprule iptunnel kbd_mode kill killall killall5 klogd last less link linux32 linux64
    linuxrc ln loadfont loadkmap logger login logname logread losetup lpd lpq lpr ls lsattr lsmod lsof
    lspci lsscsi lsusb lzcat lzma lzop makedevs makemime man md5sum mdev mesg microcom mim mkdir mkdosfs
    mke2fs mkfifo mkfs.ext2 mkfs.minix mkfs.vfat mknod mkpasswd mkswap mktemp modinfo modprobe more mount
    mountpoint mpstat mt mv nameif nanddump nandwrite nbd-client nc netstat nice nl nmeter nohup nologin
    nproc nsenter nslookup ntpd od openvt partprobe passwd paste patch pgrep pidof ping ping6 pipe_progress
    pivot_root pkill pmap popmaildir poweroff powertop printenv printf ps pscan pstree pwd pwdx raidautorun
    rdate rdev readahead readlink readprofile realpath reboot reformime remove-shell renice reset resize
    resume rev rm rmdir rmmod route rpm rpm2cpio rtcwake run-init run-parts runlevel runsv runsvdir rx
    script scriptreplay sed seedrng sendmail seq setarch setconsole setfattr setfont setkeycodes setlogcons
    setpriv setserial setsid setuidgid sh sha1sum sha256sum sha3sum sha512sum showkey shred shuf slattach
    sleep smemcap softlimit sort split ssl_client start-stop-daemon stat strings stty su sulogin sum sv
    svc svlogd svok swapoff swapon switch_root sync sysctl syslogd tac tail tar taskset tc tcpsvd tee
    telnet telnetd test tftp tftpd time timeout top touch tr traceroute traceroute6 tree true truncate ts
    tsort tty ttysize tunctl ubiattach ubidetach ubimkvol ubirename ubirmvol ubirsvol ubiupdatevol udhcpc
    udhcpc6 udhcpd udpsvd uevent umount uname unexpand uniq unix2dos unlink unlzma unshare unxz unzip
    uptime users usleep uudecode uuencode vconfig vi vlock volname w wall watch watchdog wc wget which who
    whoami whois xargs xxd xz xzcat yes zcat zcip
"""
_OF_ALPINE = "apk getent iconv ldconfig ldd scanelf"
_OF_DEBIAN = """
    add-shell addpart agetty apt apt-cache apt-cdrom apt-config apt-get apt-key apt-mark b2sum badblocks
    basenc bash bashbug blkzone captoinfo chage chcon chcpu chfn chgpasswd chmem choom chsh
    clear_console cpgr cppw csplit ctrlaltdel dash deb-systemd-helper deb-systemd-invoke debconf
    debconf-apt-progress debconf-communicate debconf-copydb debconf-escape debconf-set-selections
    debconf-show debugfs delpart diff3 dir dircolors domainname dpkg-divert dpkg-fsys-usrunmess
    dpkg-maintscript-helper dpkg-preconfigure dpkg-query dpkg-realpath dpkg-reconfigure dpkg-split
    dpkg-statoverride dpkg-trigger dumpe2fs e2freefrag e2fsck e2image e2label e2mmpstatus e2scrub
    e2scrub_all e2undo e4crypt e4defrag expiry faillog filefrag findmnt fmt fsck.cramfs fsck.ext2
    fsck.ext3 fsck.ext4 fstab-decode getent gpasswd gpgv groupadd groupdel groupmems groupmod grpck
    grpconv grpunconv gzexe hardlink i386 iconv iconvconfig infocmp infotocap installkernel invoke-rc.d
    ipcmk ischroot isosize join lastb lastlog ld.so ldattach ldconfig ldd locale localedef lsblk lscpu
    lsipc lslocks lslogins lsmem lsns mawk mcookie md5sum.textutils mkfs mkfs.bfs mkfs.cramfs mkfs.ext3
    mkfs.ext4 mklost+found namei nawk newgrp newusers nisdomainname numfmt partx pathchk perl perl5.36.0
    pidwait pinky pldd pr prlimit ptx pwck pwconv pwunconv rbash rename.ul resize2fs resizepart rgrep
    rmt-tar runcon runuser savelog scriptlive sdiff service setterm sg sha224sum sha384sum shadowconfig
    skill slabtop snice stdbuf swaplabel tabs tarcat tempfile tic tload toe tput tset tune2fs tzselect
    uclampset uncompress update-alternatives update-rc.d update-shells useradd userdel usermod utmpdump
    vdir vigr vipw vmstat wdctl whereis which.debianutils wipefs x86_64 ypdomainname zcmp zdiff zdump
    zegrep zfgrep zforce zgrep zic zless zmore znew zramctl
"""
"""What Debian's smallest image has and BusyBox has not."""
_OF_ALL = "curl dig host"
"""What every image has here, so that one can look around."""
PROGRAMS = frozenset(_OF_BUSYBOX.split())
SHELL_BUILTINS = frozenset(
    [
        ".",
        ":",
        "alias",
        "bg",
        "break",
        "case",
        "cd",
        "chdir",
        "command",
        "continue",
        "eval",
        "exec",
        "exit",
        "export",
        "fg",
        "getopts",
        "hash",
        "help",
        "history",
        "if",
        "jobs",
        "let",
        "local",
        "read",
        "readonly",
        "return",
        "set",
        "shift",
        "source",
        "times",
        "trap",
        "type",
        "typeset",
        "ulimit",
        "umask",
        "unalias",
        "unset",
        "wait",
        "while",
    ]
)
"""Commands that are built into the shell."""
MISTYPED = re.compile(r"(?!sleep$)s+l+e+p+")
"""The program that exercises have people mistype; no image has one of such a name."""
PROGRAMS_BY_IMAGE = {"alpine": PROGRAMS | frozenset(_OF_ALPINE.split()), "busybox": PROGRAMS}
"""Images whose complete list of executables is known."""
_ON_DEBIAN = PROGRAMS | frozenset(f"{_OF_ALPINE} {_OF_DEBIAN} {_OF_ALL}".split())
_OF_NGINX = "docker-entrypoint.sh envsubst gettext nginx nginx-debug njs openssl"
_OF_REDIS = "docker-entrypoint.sh gosu redis-cli redis-sentinel redis-server"
OPEN = {
    "debian": _ON_DEBIAN,
    "nginx": _ON_DEBIAN | frozenset(_OF_NGINX.split()),
    "redis": _ON_DEBIAN | frozenset(_OF_REDIS.split()),
    "ubuntu": _ON_DEBIAN,
}
"""Images of which it is known what may be there, whatever they are built on."""


def is_program_missing(image: str, program: str) -> bool:
    """Return whether an image lacks a program, or the program's name marks it as missing.

    image: the last component of the image's path.
    """
    folder, _, name = program.rpartition("/")
    if any(word in name.lower() for word in MISSING_WORDS) or MISTYPED.fullmatch(name):
        return True
    known = PROGRAMS_BY_IMAGE.get(image) or OPEN.get(image)
    return folder in FOLDERS and known is not None and name not in known
