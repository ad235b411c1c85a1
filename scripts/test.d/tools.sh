# shellcheck shell=bash
# The tools that each tier and subject of scripts/test needs, beyond those of scripts/bootstrap, and the linters.

# packages_of GROUP...: prints the Debian packages of tiers, of subjects, and of the groups that they share.
packages_of() {
    local group
    for group; do
        case $group in
            lab) echo python3-pytest{,-xdist,-timeout} ;;
            quick)
                packages_of lab
                echo gettext shellcheck python3-venv nodejs node-redux zsh fish zbar-tools binutils
                ;;
            default | long)
                packages_of quick
                echo chromium vim xdg-utils python3-gi node-react-dom esbuild node-prosemirror-{schema-basic,transform}
                ;;
            all)
                packages_of default
                echo systemd-container libpam-systemd lintian dpkg-dev rpm rpmlint python3-nftables \
                    prometheus libreoffice-impress nginx-light
                ;;

            Desktop)
                packages_of windows
                echo python3-venv neovim elpa-eglot vim-ale bindfs fuse3 procps gnome-text-editor kate \
                    tracker tracker-miner-fs tracker-extract gnome-shell gjs systemd
                ;;
            Doctor) echo e2fsprogs faketime iptables libreoffice-common wireguard-go wireguard-tools ;;
            Folders) packages_of editors && echo chromium bindfs fuse3 rsync ;;
            Interfaces) echo python3-venv nodejs node-redux zsh fish zbar-tools vim ;;
            Locks) echo python3-gi ;;
            Members) echo chromium python3-venv python3-gi xdg-utils ;;
            Network) echo chromium python3-venv wireguard-go wireguard-tools ;;
            Security) echo chromium ;;
            Web)
                packages_of windows
                echo python3-venv firefox-esr python3-websockets nodejs node-{redux,react,react-dom} \
                    webkit2gtk-driver bindfs fuse3 libjs-{bootstrap5,codemirror} gettext
                ;;

            editors) echo libreoffice-{writer,calc} python3-uno vim neovim nano emacs-nox tmux syncthing ;;
            windows)
                packages_of editors
                echo chromium xvfb openbox xdotool xterm imagemagick xdg-utils desktop-file-utils librsvg2-common \
                    nautilus python3-{nautilus,dbus,gi} libreoffice-gtk3 gir1.2-gtk-3.0
                ;;
        esac
    done
}

need_packages_of() {
    local packages
    mapfile -t packages < <(packages_of "$@" | tr ' ' '\n' | sort -u)
    need_packages "${packages[@]}"
}

install_release_systems() {
    scripts/lab firewall --install && scripts/lab guest --install && scripts/release/debian13 --install
}

# An earlier run may have installed a version that is no longer the newest.
install_newest_node() { rm -rf .build/newest && need_conda_packages .build/newest nodejs; }

# node_part NAME COMMAND...: a part that needs Node 18, the first version with fetch. In CI it fails without it.
node_part() {
    if [[ ${CI:-} == true ]] || node -e 'process.exit(+(parseInt(process.versions.node) < 18))' 2>/dev/null; then
        part "$@"
    else
        skip "$1" 'needs Node 18 or later'
    fi
}

# attempt_installation NAME COMMAND...: only in CI is the command's failure an error.
attempt_installation() {
    local remedy='run scripts/bootstrap --tests; --lab and --all need root'
    if (NONINTERACTIVE=1 "${@:2}"); then
        echo 'installed'
    elif [[ ${CI:-} == true ]]; then
        echo "could not be installed, and CI=true allows no run without them: $remedy"
        return 1
    else
        skip "the checks that need the $1" "not installed: $remedy"
        echo "could not be installed: $(last_line_of "$1")"
    fi
}

# install_tools NAME COMMAND...: every run must learn again which tools are missing.
install_tools() { part "$1" attempt_installation "$@"; }

are_installed() { [[ $(last_line_of "$1") == installed ]]; }

# install_tier_tools TIER [SUBJECT...]
install_tier_tools() {
    install_tools 'Debian tools' need_packages_of "$@"
    if [[ $* =~ Desktop|Interfaces|Members|Network|Web ]]; then
        install_tools 'Python tools' \
            need_python_packages .build/python schemathesis==4.32.5 axe-core-python==0.1.0 mcp==2.4.1
    fi
    if is_among Web "$@"; then
        install_tools 'Django packages' need_python_packages .build/django django==5.2.20 django-tinymce==5.0.0
        # The tests need only the JavaScript that these bundle: Ace, and two generations of CodeMirror 6.
        install_tools 'code editors' need_python_packages .build/code-editors --no-deps \
            django-ace==1.44.0 django-codemirror6==1.0.1 wagtail-html-editor==1.0.1
    fi
    if [[ $1 != lab ]]; then
        # Debian has no Draft.js. Wagtail bundles it.
        install_tools 'Draft.js' need_python_packages .build/draft-js --no-deps wagtail==8.0.1
    fi
    if is_among Desktop "$@"; then
        install_tools 'editor Helix' need_conda_packages .build/editors helix=25.07.1
        install_tools 'editor VS Code' need_conda_packages .build/code-server code-server=4.114.0
    fi
    if is_among Folders "$@"; then
        install_tools 'newer Syncthing' need_conda_packages .build/syncthing syncthing=2.0.15
    fi
    [[ $1 == all ]] || return 0
    install_tools 'systems for a release' install_release_systems
    install_tools 'oldest libraries' need_conda_packages .build/oldest sqlite=3.37.0 python=3.10
    install_tools 'newest Node' install_newest_node
    install_tools 'minimal Debian 12' scripts/release/debian12 --install
    install_tools 'minimal Debian unstable' scripts/release/debian-unstable --install
}

check_format() { swift_sources | xargs -0 swift format lint --strict --parallel && echo 'correct'; }

run_linters() {
    part 'format (scripts/format fixes it)' check_format
    install_tools 'linters' scripts/lint --install
    are_installed 'linters' || return 0
    part 'scripts/lint' scripts/lint
    if [[ -e .build/lint/node/packages ]]; then
        node_part "the manual's JavaScript" node_tests Tests/Web/WebTests/redux/manual-types.mjs
    else
        skip "the manual's JavaScript" 'needs micromamba'
    fi
}
