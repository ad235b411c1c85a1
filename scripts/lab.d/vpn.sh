# shellcheck shell=bash
# The commands `site`, `home` and `tunnel` of scripts/lab, which sources this file.
#
# Routers share the network 198.51.100.0/23, which stands for the internet. The office's router,
# `router1`, ends all tunnels. Its peers reach it through relay.py at 198.51.100.1, which adds the delay.
# The second site's router is `router3`. Try `lab exec router1 wg show`.

: "${root:?}" "${switch:?}" "${state:?}"
relay=198.51.100.1
delay_ms=50

# connect_to_internet NAME ADDRESS
connect_to_internet() {
    local ns
    ns=$(namespace "$1")
    ip -n "$switch" link add "w$1" type veth peer name wan0 netns "$ns"
    ip -n "$switch" link set "w$1" master wan up
    ip -n "$ns" addr add "$2/23" dev wan0
    ip -n "$ns" link set wan0 up
    ip netns exec "$ns" sysctl -qw net.ipv4.ip_forward=1
}

make_key() { (umask 077 && wg genkey >"$state/$1/key"); }

# start_wireguard NAME: runs wg-quick there, with its key and the rest of the configuration from stdin.
start_wireguard() {
    local directory=$state/$1
    (umask 077 && { printf '[Interface]\nPrivateKey = %s\n' "$(<"$directory/key")" && cat; } >"$directory/wg0.conf")
    (close_inherited; inside "$1" wg-quick up "$directory/wg0.conf") </dev/null >>"$directory/log" 2>&1 \
        || die "WireGuard did not start in $1: $(tail -3 "$directory/log")"
}

public_key() { wg pubkey <"$state/$1/key"; }

need_office_vpn() {
    [[ ! -d $state/internet ]] || return 0
    command -v wg-quick wireguard-go | awk 'END { exit NR != 2 }' \
        || die "WireGuard is not installed: apt install wireguard-go wireguard-tools"
    [[ -e $state/routed ]] || router answering
    ip -n "$switch" link add wan up type bridge mcast_snooping 0 stp_state 0
    ip netns add "$(namespace internet)"
    connect_to_internet internet "$relay"
    connect_to_internet router1 198.51.100.2
    hold_open internet
    hold_open router1
    (close_inherited; inside internet setsid python3 "$root/scripts/lab.d/relay.py" \
        "$relay" 198.51.100.2 51820 "$delay_ms") </dev/null >>"$state/internet/log" 2>&1 &
    make_key router1
    start_wireguard router1 <<CONFIGURATION
Address = 10.79.0.254/24
ListenPort = 51820
CONFIGURATION
    # A handshake that finds no relay is repeated only after 5 s.
    local deadline=$((SECONDS + 20))
    until [[ $(inside internet ss -Hlun sport = :51820) ]]; do
        ((SECONDS < deadline)) || die "the relay did not start: $(tail -3 "$state/internet/log")"
        sleep 0.05
    done
}

# dial_office NAME ADDRESS ITS-NETWORKS REACHED-NETWORKS: builds a tunnel from there to the office's router.
dial_office() {
    make_key "$1"
    (inside router1 wg set wg0 peer "$(public_key "$1")" allowed-ips "$3")
    start_wireguard "$1" <<CONFIGURATION
Address = $2/32

[Peer]
PublicKey = $(public_key router1)
Endpoint = $relay:51820
AllowedIPs = $4
PersistentKeepalive = 25
CONFIGURATION
}

# make_network ROUTER-NUMBER SUBNET PUBLIC-ADDRESS
make_network() {
    ip -n "$switch" link add "br$1" up type bridge mcast_snooping 0 stp_state 0
    make_router "$1" "br$1" "$2"
    connect_to_internet "router$1" "$3"
}

# relocate HOST ROUTER-NUMBER SUBNET
relocate() {
    local ns
    ns=$(namespace "$1")
    cable "$1" down
    ip -n "$switch" link set "h$1" master "br$2"
    ip -n "$ns" -4 addr flush dev eth0
    ip -n "$ns" addr add "$3.$1/24" brd + dev eth0
    echo "$3" >"$state/$1/subnet"
    cable "$1" up
}

need_office_host() {
    holder "$1" >/dev/null
    [[ ! -e $state/$1/subnet ]] || die "host $1 has left the office already: build the lab again"
}

lab_site() {
    (($# == 1)) || wrong_usage "lab site needs a list of hosts, such as 3,4"
    local host
    for host in ${1//,/ }; do need_office_host "$host"; done
    need_office_vpn
    if [[ ! -d $state/router3 ]]; then
        make_network 3 10.78.0 198.51.100.3
        hold_open router3
        dial_office router3 10.79.0.253 10.79.0.253/32,10.78.0.0/24 '10.77.0.0/24, 10.79.0.0/24'
        ip -n "$(namespace router1)" route add 10.78.0.0/24 dev wg0
    fi
    for host in ${1//,/ }; do relocate "$host" 3 10.78.0; done
}

lab_home() {
    (($# == 1 || $# == 2)) || wrong_usage "lab home needs a host, and may name a hub"
    local host=$1 reached=10.77.0.0/24
    need_office_host "$host"
    if (($# == 2)); then
        need_office_host "$2"
        reached=10.77.0.$2/32
    fi
    need_office_vpn
    local number=$((100 + host))
    make_network "$number" 192.168.1 "198.51.101.$host"
    ip netns exec "$(namespace "router$number")" nft \
        'table ip nat { chain out { type nat hook postrouting priority srcnat; oifname wan0 masquerade; }; }'
    relocate "$host" "$number" 192.168.1
    dial_office "$host" "10.79.0.$host" "10.79.0.$host/32" "$reached"
}

lab_tunnel() {
    local policy
    [[ -d $state/internet ]] || wrong_usage "this lab has no tunnel: run lab site or lab home first"
    case ${1:-} in
        down) policy=drop && touch "$state/internet/down" ;;
        up) policy=accept && rm -f "$state/internet/down" ;;
        *) wrong_usage "lab tunnel down|up, not '${1:-}'" ;;
    esac
    (inside internet nft "table ip outage { chain input { type filter hook input priority 0; policy $policy; }; }")
}
