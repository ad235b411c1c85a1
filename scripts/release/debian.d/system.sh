# shellcheck shell=bash
# Creates and enters the Debian system in the directory $system, for the scripts/debian* commands.

# The toolchain that the system borrows. A system with its own Swift empties it.
swift=$(swift_directory)

check_host() {
    [[ $EUID == 0 ]] || die 'a Debian system needs root: run it as root, or with sudo'
    [[ $swift != /usr ]] || die "Swift's files would cover /usr: use a toolchain in a directory of its own"
}

# create_system RELEASE: installs a minimal system unless it exists, and gives it this machine's name servers.
create_system() {
    local mirror
    if [[ ! -e ${system:?}/usr/sbin/policy-rc.d ]]; then
        need_packages debootstrap
        # An interrupted run may have left half a system.
        rm -rf --one-file-system "$system"
        mkdir -p "$system"
        # shellcheck disable=SC2016 # apt-get expands it
        mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
        unshare --mount debootstrap --variant=minbase "$1" "$system" ${mirror:+"$mirror"} >&2
        echo force-unsafe-io >"$system/etc/dpkg/dpkg.cfg.d/unsafe-io"
        # Packages must not start their services.
        printf '#!/bin/sh\nexit 101\n' | install -m 755 /dev/stdin "$system/usr/sbin/policy-rc.d"
    fi
    cp -L /etc/hosts /etc/resolv.conf "$system/etc"
}

# mount_system DIRECTORY PATH...: gives the system at DIRECTORY its kernel file systems, and read-only access to
# Swift and to these paths.
mount_system() {
    local path
    mount -t proc proc "$1/proc"
    mount -t sysfs sysfs "$1/sys"
    mount -t cgroup2 cgroup2 "$1/sys/fs/cgroup"
    mount --rbind /dev "$1/dev"
    mount -t tmpfs -o mode=755 tmpfs "$1/run"
    for path in ${swift:+"$swift"} "${@:2}"; do mount --bind --mkdir -o ro "$path" "$1$path"; done
}

# mount_copy SOURCE TARGET [OPTION]: mounts an overlay whose changes stay in /mnt.
mount_copy() {
    local layer
    layer=$(mktemp -d -p /mnt)
    mkdir "$layer"/{changes,work}
    mount --mkdir -t overlay overlay -o "lowerdir=$1,upperdir=$layer/changes,workdir=$layer/work${3:+,$3}" "$2"
}

# Mounts a copy of the system at /mnt/all. Its changes are kept in memory.
copy_system() {
    mount -t tmpfs -o mode=755 tmpfs /mnt
    mount_copy "$system" /mnt/all
}

# run_in_copy COMMAND...: uses pivot_root, because the lab's `nsenter` would leave a chroot.
run_in_copy() {
    local directory=$PWD
    cd /mnt/all || return
    pivot_root . mnt
    umount --lazy /mnt
    cd "$directory" || return
    ip link set lo up
    # As the first process, this shell also reaps the orphans of the command.
    "$@" <&0 &
    wait $!
}

# exec_isolated COMMAND...: becomes the command, with its own mounts, processes and network.
exec_isolated() { exec unshare --mount --net --pid --uts --ipc --cgroup --fork --kill-child "$@"; }
