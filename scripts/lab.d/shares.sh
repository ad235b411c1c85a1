# shellcheck shell=bash
# The commands `share`, `guest` and `mount` of scripts/lab, which sources this file.
#
# A namespace shares this machine's kernel, which may lack cifs and NFS. A guest therefore runs Debian's
# kernel under QEMU, without KVM. It sees this machine's files read-only, and keeps its changes in memory.

guest_files=${root:?}/.build/guest
: "${state:?}"

guest_modules=(virtio_pci virtio_net 9pnet_virtio 9p overlay cifs nfsv4 nls_utf8 jitterentropy_rng
    sha512_generic ctr drbg seqiv cmac gcm ccm ghash-generic ecb)

# Unpacks Debian's kernel without installing it, and builds an initrd with the modules above.
build_guest_files() {
    local work=$guest_files.part package version module
    need_packages qemu-system-x86 busybox-static cpio kmod samba cifs-utils nfs-common nfs-ganesha \
        nfs-ganesha-vfs
    rm -rf "$work"
    mkdir -p "$work"/{initrd/bin,files}
    apt-cache show linux-image-amd64 &>/dev/null || update_package_lists
    package=$(apt-cache depends linux-image-amd64 | awk '$1 == "Depends:" { print $2; exit }')
    version=${package#linux-image-}
    (cd "$work" && apt-get download -qq "$package") >&2 \
        || die "could not download $package: run apt-get update, then try again"
    dpkg-deb --extract "$work"/*.deb "$work/kernel"
    depmod -b "$work/kernel" "$version"
    modprobe -d "$work/kernel" -S "$version" --show-depends -a "${guest_modules[@]}" \
        | awk '$1 == "insmod" && !seen[$2]++ { print $2 }' | while read -r module; do
        cp "$module" "$work/initrd"
        echo "${module##*/}" >>"$work/initrd/modules"
    done
    cp /bin/busybox "$work/initrd/bin"
    # shellcheck disable=SC2016 # the guest's shell expands it
    printf '%s\n' '#!/bin/busybox sh' '/bin/busybox --install -s /bin' \
        'for module in $(cat /modules); do insmod "/$module"; done' \
        'mkdir /outside /changes /merged' \
        'mount -t 9p -o trans=virtio,ro,cache=loose,msize=512000 root /outside' \
        'mount -t tmpfs tmpfs /changes && mkdir /changes/upper /changes/work' \
        'mount -t overlay -o lowerdir=/outside,upperdir=/changes/upper,workdir=/changes/work overlay /merged' \
        'exec switch_root /merged /bin/bash "$lab_start"' >"$work/initrd/init"
    chmod +x "$work/initrd/init"
    (cd "$work/initrd" && find . | cpio --quiet -o -H newc) >"$work/files/initrd"
    mv "$work/kernel/boot/vmlinuz-$version" "$work/files/kernel"
    mv "$work/files" "$guest_files"
    rm -rf "$work"
}

# Several labs may ask at once.
need_guest_files() {
    mkdir -p "${guest_files%/*}"
    (
        flock 9
        [[ -d $guest_files ]] || build_guest_files
    ) 9>"$guest_files.lock"
}

# await_port HOST ADDRESS PORT SECONDS LOG
await_port() {
    local deadline=$((SECONDS + $4))
    until (inside "$1" timeout 2 bash -c ": </dev/tcp/$2/$3") 2>/dev/null; do
        ((SECONDS < deadline)) || die "nothing listens on port $3 of host $1 after $4 s: $(tail -5 "$5")"
        sleep 0.3
    done
}

lab_share() {
    local host=${1:-} directory=${2:-} private=/run/samba log=$state/${1:-}/log
    holder "$host" >/dev/null
    [[ $directory == /* && -d $directory ]] || wrong_usage "lab share needs an absolute directory, not '$directory'"
    need_guest_files
    cat >"$state/$host/smb.conf" <<CONF
[global]
$(printf "%s = $private\n" 'private dir' 'lock directory' 'state directory' 'cache directory' 'ncalrpc dir')
log file = $state/$host/smbd.log
load printers = no
smb ports = 445
[share]
path = $directory
read only = no
create mask = 0664
directory mask = 2775
force group = users
CONF
    cat >"$state/$host/ganesha.conf" <<CONF
NFS_CORE_PARAM { Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; }
NFSv4 { Graceless = true; RecoveryRoot = /run/ganesha; Only_Numeric_Owners = true; }
EXPORT {
    Export_Id = 1; Path = "$directory"; Pseudo = /share; Access_Type = RW; Squash = None; SecType = sys;
    Attr_Expiration_Time = 0; FSAL { Name = VFS; }
}
CONF
    # shellcheck disable=SC2016 # the host's shell expands it
    (close_inherited; inside "$host" bash -ec '
        mkdir -p /run/samba /run/ganesha
        for user in news games backup; do printf "lab\nlab\n" | smbpasswd -c "$1/smb.conf" -s -a "$user"; done
        setsid smbd -F --no-process-group -s "$1/smb.conf" &
        setsid ganesha.nfsd -F -f "$1/ganesha.conf" -L "$1/ganesha.log" -p /run/ganesha/pid &
        ' - "$state/$host") </dev/null >>"$log" 2>&1
    await_port "$host" 127.0.0.1 445 30 "$log"
    await_port "$host" 127.0.0.1 2049 30 "$state/$host/ganesha.log"
}

# The guest gets the host's address. The namespace keeps another, from which `lab exec` reaches it.
start_guest() {
    local host=$1 ns
    ns=$(namespace "$host")
    ip -n "$ns" addr flush dev eth0
    ip -n "$ns" link add br0 up type bridge mcast_snooping 0 stp_state 0
    ip -n "$ns" tuntap add tap0 mode tap
    ip -n "$ns" link set tap0 master br0 up
    ip -n "$ns" link set eth0 master br0
    ip -n "$ns" addr add "10.77.0.$((host + 200))/24" dev br0
    cat >"$state/$host/guest-start" <<START
export PATH=/usr/sbin:/usr/bin
mount -t proc proc /proc; mount -t sysfs sysfs /sys; mount -t devtmpfs dev /dev; mount -t tmpfs run /run
mkdir -p /dev/pts /dev/shm /run/user /run/dbus; mount -t devpts pts /dev/pts; mount -t tmpfs shm /dev/shm
ln -s /proc/self/fd /dev/fd
hostname host-$host; printf '%032x\n' $host >/etc/machine-id; echo '127.0.0.1 localhost host-$host' >/etc/hosts
ip link set lo up; ip addr add 10.77.0.$host/24 brd + dev eth0; ip link set eth0 up
ip route add 224.0.0.0/4 dev eth0
/usr/bin/python3 -B '$root/scripts/lab.d/guest.py' serve
START
    (close_inherited; inside "$host" setsid qemu-system-x86_64 -accel tcg -smp 2 -m 2048 -nographic -no-reboot \
        -kernel "$guest_files/kernel" -initrd "$guest_files/initrd" \
        -append "console=ttyS0 quiet panic=-1 mitigations=off lab_start=$state/$host/guest-start" \
        -netdev tap,id=lan,ifname=tap0,script=no,downscript=no \
        -device "virtio-net-pci,netdev=lan,romfile=,mac=$(printf '02:77:00:01:00:%02x' "$host")" \
        -virtfs local,path=/,mount_tag=root,security_model=none,readonly=on,multidevs=remap) \
        </dev/null >>"$state/$host/log" 2>&1 &
    touch "$state/$host/guest"
}

lab_guest() {
    [[ ${1:-} != --install ]] || { need_guest_files; return; }
    [[ ${1:-} =~ ^[0-9,]+$ ]] || wrong_usage "lab guest I,J, not '${1:-}'"
    local host
    for host in ${1//,/ }; do
        holder "$host" >/dev/null
        [[ $host -le 50 && ! -e $state/$host/guest ]] || wrong_usage "host $host is above 50, or a guest already"
    done
    need_guest_files
    for host in ${1//,/ }; do start_guest "$host"; done
    for host in ${1//,/ }; do await_port "$host" "10.77.0.$host" 7000 180 "$state/$host/log"; done
}

lab_mount() {
    (($# == 5)) || wrong_usage 'lab mount needs a guest, smb or nfs, a server, a directory and a user'
    local host=$1 server=10.77.0.$3 directory=$4 user=$5 arguments
    [[ -e $state/$host/guest ]] || wrong_usage "host '$host' is not a guest: run scripts/lab guest $host"
    case $2 in
        smb) arguments=(-t cifs "//$server/share" -o "username=$user,password=lab,uid=$user,gid=users") ;;
        nfs) arguments=(-t nfs4 "$server:/share") ;;
        *) wrong_usage "lab mount I smb|nfs, not '$2'" ;;
    esac
    run "$host" mount --mkdir "${arguments[@]}" "$directory"
}
