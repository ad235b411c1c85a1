# shellcheck shell=bash
# The command `firewall` of scripts/lab, which sources this file.
#
# The firewalls' packages are unpacked, not installed: installing firewalld would enable it on this
# machine. A host sees their files through overlays in its own mount namespace.

firewalls=${root:?}/.build/firewalls
: "${state:?}"

unpack_firewalls() {
    local packages=(ufw firewalld python3-firewall) work=$firewalls.part package
    need_packages iptables python3-dbus python3-gi python3-nftables
    rm -rf "$work"
    mkdir -p "$work/files"
    (cd "$work" && { apt-get download -qq "${packages[@]}" \
        || { update_package_lists && apt-get download -qq "${packages[@]}"; }; }) >&2 \
        || die "could not download ${packages[*]}: check the network and apt's sources, then try again"
    for package in "$work"/*.deb; do dpkg-deb --extract "$package" "$work/files"; done
    # /lib is a link to /usr/lib.
    [[ ! -d $work/files/lib ]] || cp -a "$work/files/lib" "$work/files/usr"
    # As the packages' postinst scripts do.
    local actions=$work/files/usr/share/polkit-1/actions/org.fedoraproject.FirewallD1
    cp "$actions.server.policy.choice" "$actions.policy"
    cp "$work/files/usr/share/ufw/"{ufw.conf,iptables/*.rules} "$work/files/etc/ufw"
    mv "$work/files" "$firewalls"
    rm -rf "$work"
}

# Several labs may ask at once.
need_firewalls() {
    mkdir -p "${firewalls%/*}"
    (
        flock 9
        [[ -d $firewalls ]] || unpack_firewalls
    ) 9>"$firewalls.lock"
}

# Shows the host both firewalls, with Byline's profiles where the package puts them.
mount_firewalls() {
    # shellcheck disable=SC2016 # the host's shell expands it
    (inside "$1" bash -ec '
        [[ ! -d /run/overlays ]] || exit 0
        for top in etc usr; do
            layer=/run/overlays/$top
            mkdir -p "$layer/upper" "$layer/work"
            mount -t overlay -o "lowerdir=$1/$top:/$top,upperdir=$layer/upper,workdir=$layer/work" overlay "/$top"
        done
        install -m 644 "$2/ufw" /etc/ufw/applications.d/byline
        install -m 644 "$2/firewalld.xml" /usr/lib/firewalld/services/byline.xml
        ' - "$firewalls" "$root/scripts/package.d")
}

start_firewalld() {
    local host=$1 log=$state/$1/log deadline=$((SECONDS + 25))
    # The bus must read the policy that lets firewalld own its name.
    (inside "$host" dbus-send --system --print-reply --dest=org.freedesktop.DBus / \
        org.freedesktop.DBus.ReloadConfig >/dev/null)
    (close_inherited; inside "$host" setsid firewalld --nofork --nopid --log-target console) \
        </dev/null >>"$log" 2>&1 &
    until (inside "$host" dbus-send --system --print-reply --dest=org.fedoraproject.FirewallD1 \
        /org/fedoraproject/FirewallD1 org.freedesktop.DBus.Properties.Get \
        string:org.fedoraproject.FirewallD1 string:state) 2>/dev/null | grep -q RUNNING; do
        ((SECONDS < deadline)) || die "firewalld did not start in host $host: $(tail -3 "$log")"
        sleep 0.2
    done
}

lab_firewall() {
    [[ ${1:-} != --install ]] || { need_firewalls; return; }
    holder "${1:-}" >/dev/null
    [[ ${2:-} =~ ^(ufw|firewalld)$ ]] || wrong_usage "lab firewall I ufw|firewalld, not '${2:-}'"
    need_firewalls
    mount_firewalls "$1"
    if [[ $2 == ufw ]]; then
        (inside "$1" ufw --force enable >/dev/null)
    else
        start_firewalld "$1"
    fi
}
