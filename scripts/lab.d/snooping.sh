# shellcheck shell=bash
# The commands `snooping` and `groups` of scripts/lab, which sources this file.

: "${switch:?}" "${state:?}" "${name:?}"

lab_snooping() {
    local seconds=${1:-}
    [[ $seconds =~ ^(off|[2-9]|[1-9][0-9]{1,2})$ ]] \
        || wrong_usage "lab snooping takes 2 to 999 seconds or off, not '$seconds'"
    [[ -d $state ]] || die "no lab '$name' is up: scripts/lab up N"
    ip -n "$switch" link set br0 type bridge mcast_querier 0 mcast_snooping 0
    [[ $seconds != off ]] || return 0
    # MLD queries need a link-local source address.
    ip netns exec "$switch" sysctl -qw net.ipv6.conf.br0.accept_dad=0 net.ipv6.conf.br0.disable_ipv6=0
    # In hundredths of a second. A host may miss two queries in a row.
    local membership=$((seconds * 100))
    ip -n "$switch" link set br0 type bridge mcast_membership_interval "$membership" \
        mcast_query_interval $((membership / 4 > 100 ? membership / 4 : 100)) \
        mcast_startup_query_interval 100 mcast_query_response_interval 50
    ip -n "$switch" link set br0 type bridge mcast_snooping 1
    ip -n "$switch" link set br0 type bridge mcast_querier 1
}

lab_groups() {
    [[ -d $state ]] || die "no lab '$name' is up: scripts/lab up N"
    bridge -n "$switch" mdb show dev br0 | sed -nE 's/.* port h([0-9]+) grp ([^ ]+).*/\1 \2/p' | sort -n
}
