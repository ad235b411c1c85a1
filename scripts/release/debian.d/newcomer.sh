# shellcheck shell=bash disable=SC2154 # the calling script sets the variables
# Runs a command as an ordinary user in a minimal Debian, for scripts/release/debian12 and scripts/release/debian-unstable.
# They set system, suite and swift_packages, define mount_build, and call main.

# shellcheck source-path=SCRIPTDIR
source "$root/scripts/release/debian.d/system.sh"

as_newcomer=(setpriv --reuid=newcomer --regid=newcomer --init-groups)

install_system() {
    create_system "$suite"
    # pip may reach its index through a proxy whose certificate only this machine trusts.
    [[ ! -d /usr/local/share/ca-certificates ]] || cp -rL /usr/local/share/ca-certificates "$system/usr/local/share"
    unshare --mount --pid --fork "$0" --enter-to-install
}

in_system() { chroot "$system" env --unset={CI,TMPDIR} LC_ALL=C PATH="$swift/bin:/usr/sbin:/usr/bin" "$@"; }

install_tools() {
    mount_system "$system" "$root/scripts"
    # shellcheck disable=SC2016 # the other shell expands it
    in_system bash -ec 'source "$0"; need_packages "$@"' "$root/scripts/lib.sh" "${swift_packages[@]}"
    in_system "$root/scripts/bootstrap" --tests
    in_system apt-get clean
    in_system id newcomer &>/dev/null || in_system useradd --create-home --user-group --shell /bin/bash newcomer
    # The checkout or Swift may be in root's home.
    in_system chmod o+x ~root
    in_system install -d -o newcomer -g newcomer "$root/.build"
    # Without root, this fails if scripts/bootstrap has omitted a package that the linters need.
    in_system PIP_NO_CACHE_DIR=1 "${as_newcomer[@]}" "$root/scripts/lint" --install
}

enter() {
    copy_system
    mount_system /mnt/all
    # With metacopy, chown does not copy the files' contents.
    mount_copy "$root" "/mnt/all$root" metacopy=on
    # This hides the tools that this machine has installed in .build.
    mount_build
    chroot /mnt/all chown -R newcomer: "$root"
    cd "$root" || return
    umask 002
    run_in_copy "${as_newcomer[@]}" --reset-env env --default-signal PATH="$swift/bin:/usr/bin:/bin" "$@"
}

main() {
    case ${1:-} in
        -h | --help) usage && exit ;;
        '') set -- sh -c 'scripts/demo && scripts/test' ;;
    esac
    check_host
    umask 022
    case $1 in
        --install) install_system ;;
        --enter-to-install) install_tools ;;
        --enter) enter "${@:2}" ;;
        -*) usage >&2 && exit 64 ;;
        *)
            [[ -e $system$root/.build/lint/python/packages ]] \
                || die "this checkout has no such Debian system yet: run scripts/release/$program --install"
            exec_isolated "$0" --enter "$@"
            ;;
    esac
}
